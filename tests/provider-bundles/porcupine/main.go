// Checks histories of bundles and Clouds with Porcupine.
//
// The argument is a JSON file with a list of operations for each object.
// The output has a line for each object whose history is not linearizable.
package main

import (
	"encoding/json"
	"fmt"
	"log"
	"maps"
	"os"
	"slices"
	"time"

	"github.com/anishathalye/porcupine"
)

// The search can take exponential time. Giving up is an error, and not a verdict.
const patience = time.Minute

func main() {
	if len(os.Args) != 2 {
		log.Fatal("usage: porcupine FILE")
	}
	text, err := os.ReadFile(os.Args[1])
	if err != nil {
		log.Fatal(err)
	}
	var histories map[string][]operation
	if err := json.Unmarshal(text, &histories); err != nil {
		log.Fatal(err)
	}
	for _, id := range slices.Sorted(maps.Keys(histories)) {
		switch check(histories[id]) {
		case porcupine.Ok:
		case porcupine.Illegal:
			fmt.Println(id)
		default:
			log.Fatalf("no verdict for %s within %s", id, patience)
		}
	}
}

func check(history []operation) porcupine.CheckResult {
	model := porcupine.Model{
		Init: func() any { return object{} },
		Step: func(state, input, _ any) (bool, any) {
			return state.(object).apply(input.(operation))
		},
		Equal: func(a, b any) bool { return a.(object).equal(b.(object)) },
	}
	var operations []porcupine.Operation
	for _, op := range history {
		operations = append(operations, porcupine.Operation{Input: op, Call: op.Start, Return: op.End})
	}
	return porcupine.CheckOperationsTimeout(model, operations, patience)
}
