# Generates this package from the contract. The options of Counterpart and the checkpoints are packages of their own.
set -eu
source=../../../../contracts/plugin
module=counterpart/plugin
packages=Mcounterpart/v1/options.proto=$module/contract/options
for file in "$source"/provider/v1/*.proto; do
    packages=$packages,Mprovider/v1/${file##*/}=$module/contract
done
protoc --proto_path="$source" \
    --go_out=.. --go_opt="module=$module,$packages" \
    --go-grpc_out=.. --go-grpc_opt="module=$module,$packages" \
    "$source"/provider/v1/*.proto "$source"/counterpart/v1/options.proto
checkpoints=provider/checkpoints/v1/checkpoints.proto
package=M$checkpoints=$module/contract/checkpoints
protoc --proto_path="$source-checkpoints" \
    --go_out=.. --go_opt="module=$module,$package" \
    --go-grpc_out=.. --go-grpc_opt="module=$module,$package" \
    "$source-checkpoints/$checkpoints"
