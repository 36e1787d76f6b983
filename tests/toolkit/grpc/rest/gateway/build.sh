#!/usr/bin/env bash
# Builds the program `gateway` in the current folder, which should be empty. Needs Go and protoc.
set -euo pipefail
source=$(cd "$(dirname "$0")" && pwd)

cp "$source"/{go.mod,go.sum,main.go} .
GOBIN=$PWD/plugins go install tool

# The protos of our tests name no Go packages.
api=google.golang.org/genproto/googleapis/api
options=module=gateway,Mlibrary.proto=gateway/library,Mbuf/validate/validate.proto=gateway/validate
options+=,Mgoogle/api/annotations.proto=$api/annotations,Mgoogle/api/http.proto=$api/annotations
options+=,Mgoogle/api/httpbody.proto=$api/httpbody
PATH=$PWD/plugins:$PATH protoc -I "$source/.." -I "$source/../../../protos" library.proto buf/validate/validate.proto \
    --go_out="$options:." --go-grpc_out="$options:." --grpc-gateway_out="$options,generate_unbound_methods=true:."

go vet .
go build -o gateway .
