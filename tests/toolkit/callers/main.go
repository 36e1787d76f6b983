// Calls the server of `constructs/callers.yaml`, whose URL is the argument. The test adds the
// client that oapi-codegen generates.
package main

import (
	"bytes"
	"context"
	"encoding/json"
	"mime/multipart"
	"net/http"
	"os"
)

type object = map[string]any

func check(err error) {
	if err != nil {
		panic(err)
	}
}

func must[T any](value T, err error) T {
	check(err)
	return value
}

func report(call string, sent any, response *http.Response) {
	defer response.Body.Close()
	var received any
	check(json.NewDecoder(response.Body).Decode(&received))
	line := object{"call": call, "sent": sent, "status": response.StatusCode, "received": received}
	check(json.NewEncoder(os.Stdout).Encode(line))
}

func main() {
	ctx := context.Background()
	client := must(NewClient(os.Args[1]))

	ids, states, texts := []int{1, 2}, []any{"open", "done"}, []string{"a b", "c,d"}
	page, size := Page{Size: new(5), Sort: &texts}, Page{Size: new(5)}
	find := func(name string, sent any, parameters FindParams) {
		report("query "+name, object{name: sent}, must(client.Find(ctx, &parameters)))
	}
	find("ids", ids, FindParams{Ids: &ids})
	find("states", states, FindParams{States: &states})
	find("tags", texts, FindParams{Tags: &texts})
	find("page", size, FindParams{Page: size})
	find("filter", page, FindParams{Filter: &page})

	meta := Meta{Owner: new("123"), Count: new(4)}
	crew := []Meta{meta, {Count: new(2)}}
	submit := func(name string, body SubmitFormdataRequestBody) {
		report("form "+name, body, must(client.SubmitWithFormdataBody(ctx, body)))
	}
	submit("labels", SubmitFormdataRequestBody{Labels: &texts})
	submit("meta", SubmitFormdataRequestBody{Meta: &meta, MetaNote: new("a")})
	submit("crew", SubmitFormdataRequestBody{Crew: &crew})

	// The generated client leaves the parts to its caller.
	var body bytes.Buffer
	parts := multipart.NewWriter(&body)
	names := []string{"a.txt", "b.txt"}
	check(parts.WriteField("meta", string(must(json.Marshal(meta)))))
	for at, name := range names {
		check(parts.WriteField("labels", texts[at]))
		check(parts.WriteField("crew", string(must(json.Marshal(crew[at])))))
		must(must(parts.CreateFormFile("files", name)).Write([]byte("content")))
	}
	check(parts.Close())
	sent := object{"labels": texts, "meta": meta, "crew": crew, "files": names}
	report("parts", sent, must(client.UploadWithBody(ctx, parts.FormDataContentType(), &body)))
}
