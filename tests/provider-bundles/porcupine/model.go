package main

import (
	"cmp"
	"log"
	"slices"
)

// A request that took effect at some moment between Start and End.
type operation struct {
	Action     string
	Start, End int64
	// The properties that a create or a patch sets. The others are empty.
	Sent properties
	// The object in the response, or nil if the response was lost.
	Seen *properties
	// The response to "versions", newest first, and the size of its page.
	Versions []properties
	Limit    int
}

// A Cloud has only a name.
type properties struct {
	Name, Packages, API string
	Version             int
}

// An object that serves one request at a time.
type object struct {
	exists  bool
	current properties
	// Newest first, without names.
	versions []properties
}

// Returns whether the operation can happen next, and the object after it.
func (o object) apply(op operation) (bool, object) {
	switch op.Action {
	case "create":
		next := object{exists: true}.patch(op.Sent)
		return !o.exists && next.matches(op.Seen), next
	case "patch":
		next := o.patch(op.Sent)
		return o.exists && next.matches(op.Seen), next
	case "read":
		return o.exists && o.matches(op.Seen), o
	case "versions":
		return o.exists && slices.Equal(op.Versions, o.versions[:min(op.Limit, len(o.versions))]), o
	case "delete":
		return o.exists, object{}
	case "missing":
		return !o.exists, o
	}
	log.Fatalf("unknown action %q", op.Action)
	return false, o
}

func (o object) patch(sent properties) object {
	o.current.Name = cmp.Or(sent.Name, o.current.Name)
	if sent.Packages != "" || sent.API != "" {
		o.current.Packages = cmp.Or(sent.Packages, o.current.Packages)
		o.current.API = cmp.Or(sent.API, o.current.API)
		o.current.Version++
		published := o.current
		published.Name = ""
		o.versions = append([]properties{published}, o.versions...)
	}
	return o
}

func (o object) matches(seen *properties) bool {
	return seen == nil || *seen == o.current
}

func (o object) equal(other object) bool {
	return o.exists == other.exists && o.current == other.current && slices.Equal(o.versions, other.versions)
}
