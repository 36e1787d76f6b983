// A provisioner for queues in memory, with the standard library only. Every apply is an operation.
//
// With --broken it makes mistakes that are easy to make in Go. Each is marked with its rule.
package main

import (
	"bytes"
	"crypto/rand"
	"encoding/json"
	"flag"
	"fmt"
	"io"
	"log"
	"net"
	"net/http"
	"regexp"
	"slices"
	"sync"
	"unicode/utf8"
)

type object = map[string]any

type operation struct {
	polls   int
	outcome object
}

var (
	broken     = flag.Bool("broken", false, "make mistakes")
	mutex      sync.Mutex
	queues     = map[[3]any]object{}
	operations = map[string]*operation{}
)

// A rule reports whether a JSON value is valid.
type rule func(json.RawMessage) bool

func typed[T any](holds func(T) bool) rule {
	return func(raw json.RawMessage) bool {
		var value T
		return !null(raw) && json.Unmarshal(raw, &value) == nil && holds(value)
	}
}

func null(raw json.RawMessage) bool { return string(raw) == "null" }

func either(a, b rule) rule { return func(raw json.RawMessage) bool { return a(raw) || b(raw) } }

func pattern(expression string) rule {
	return typed(regexp.MustCompile("^(" + expression + ")$").MatchString)
}

func text(limit int) rule {
	return typed(func(value string) bool {
		if *broken { // P-72
			return len(value) <= limit
		}
		return utf8.RuneCountInString(value) <= limit
	})
}

func array(item rule, least, most int) rule {
	return typed(func(items []json.RawMessage) bool {
		invalid := func(raw json.RawMessage) bool { return !item(raw) }
		return least <= len(items) && len(items) <= most && !slices.ContainsFunc(items, invalid)
	})
}

func closed(rules map[string]rule) rule {
	return func(raw json.RawMessage) bool {
		decoder, seen := json.NewDecoder(bytes.NewReader(raw)), map[string]bool{}
		if first, _ := decoder.Token(); first != json.Delim('{') {
			return false
		}
		for decoder.More() {
			token, _ := decoder.Token()
			name, _ := token.(string)
			var value json.RawMessage
			if seen[name] || rules[name] == nil || decoder.Decode(&value) != nil || !rules[name](value) {
				return false
			}
			seen[name] = true
		}
		return len(seen) == len(rules)
	}
}

func change(actions string, spec rule) rule {
	return closed(map[string]rule{
		"id": text(255), "environment": either(null, text(255)), "action": pattern(actions),
		"description": text(4096), "spec": spec, "unresolvedFields": array(text(1024), 0, 512),
	})
}

var (
	uuid      = pattern(`(?i)[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}`)
	settings  = typed(func(object) bool { return true })
	changeSet = closed(map[string]rule{
		"applicationId": uuid,
		"kind":          pattern("target|tool|deployment|managed-resource|consumed-resource"),
		"resourceType":  text(255),
		"changes":       array(either(change("created|updated", settings), change("removed", null)), 1, 1000),
	})
	resource   = closed(map[string]rule{"kind": text(255), "resourceType": text(255), "id": text(255), "spec": settings})
	inspection = closed(map[string]rule{"applicationId": uuid, "environment": text(255), "resources": array(resource, 1, 1000)})
)

func isQueue(pair object) bool {
	return pair["kind"] == "managed-resource" && pair["resourceType"] == "queue"
}

func key(application, environment, id any) [3]any {
	if *broken { // P-15
		environment = nil
	}
	return [3]any{application, environment, id}
}

// run checks each change, and calls work for those that can be made.
func run(request object, work func(key [3]any, spec object) (outputs object)) object {
	outcome, results := object{"outcome": "succeeded", "description": "done"}, []object{}
	for _, item := range request["changes"].([]any) {
		change := item.(object)
		spec, _ := change["spec"].(object)
		result := object{"id": change["id"], "environment": change["environment"], "outcome": "succeeded", "description": "done"}
		unresolved := slices.Contains(change["unresolvedFields"].([]any), "size")
		if isQueue(request) && (spec == nil || unresolved || spec["size"] == "small" || spec["size"] == "large") {
			result["outputs"] = work(key(request["applicationId"], change["environment"], change["id"]), spec)
		} else {
			result["outcome"], result["description"], result["outputs"] = "failed", "not a small or large queue", nil
			outcome["outcome"], outcome["description"] = "failed", result["description"]
		}
		results = append(results, result)
	}
	outcome["results"] = results
	return outcome
}

func plan(request object) (int, object) {
	return 200, run(request, func([3]any, object) object { return nil })
}

func apply(request object) (int, object) {
	outcome := run(request, func(key [3]any, spec object) object {
		if spec == nil {
			delete(queues, key)
			return nil
		}
		queues[key] = spec
		return object{"token": "https://vault.example/queues"}
	})
	random := make([]byte, 10)
	rand.Read(random)
	id := fmt.Sprintf("%x-0000-4000-8000-%x", random[:4], random[4:])
	operations[id] = &operation{outcome: outcome}
	return 202, object{"operationId": id}
}

func inspect(request object) (int, object) {
	var results []object
	for _, item := range request["resources"].([]any) {
		resource := item.(object)
		result := object{"id": resource["id"], "state": "absent", "spec": nil, "reason": nil}
		if !isQueue(resource) {
			result["state"], result["reason"] = "unknown", "not a queue"
		} else if queue, exists := queues[key(request["applicationId"], request["environment"], resource["id"])]; exists {
			spec := resource["spec"].(object)
			for name := range spec {
				spec[name] = queue[name]
			}
			result["state"], result["spec"] = "present", spec
		}
		results = append(results, result)
	}
	return 200, object{"results": results}
}

// poll reports progress once, and then the outcome. Control planes never ask again after that.
func poll(w http.ResponseWriter, r *http.Request) {
	mutex.Lock()
	defer mutex.Unlock()
	switch found := operations[r.PathValue("id")]; {
	case found == nil && *broken: // P-56
		http.NotFound(w, r)
	case found == nil:
		w.WriteHeader(404)
	case found.polls > 0:
		respond(w, 200, found.outcome)
		delete(operations, r.PathValue("id"))
	default:
		found.polls++
		results := []object{}
		if *broken { // P-03
			results = nil
		}
		respond(w, 200, object{"outcome": "in_progress", "description": "working", "results": results})
	}
}

func post(path string, valid rule, handle func(object) (int, object)) {
	http.HandleFunc("POST "+path, func(w http.ResponseWriter, r *http.Request) {
		var request object
		raw, err := io.ReadAll(http.MaxBytesReader(w, r.Body, 16<<20))
		if err != nil || json.Unmarshal(raw, &request) != nil || !valid(raw) {
			http.Error(w, "invalid request", 400)
			return
		}
		mutex.Lock()
		defer mutex.Unlock()
		status, body := handle(request)
		respond(w, status, body)
	})
}

func respond(w http.ResponseWriter, status int, body object) {
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(status)
	json.NewEncoder(w).Encode(body)
}

func main() {
	flag.Parse()
	post("/plan", changeSet, plan)
	post("/apply", changeSet, apply)
	post("/inspect", inspection, inspect)
	http.HandleFunc("GET /operations/{id}", poll)
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		log.Fatal(err)
	}
	fmt.Printf("listening on http://%s\n", listener.Addr())
	log.Fatal(http.Serve(listener, nil))
}
