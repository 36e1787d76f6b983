package main

import (
	"math"
	"math/rand"

	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/types/dynamicpb"
)

// A filler makes random messages that have a form in JSON.
type filler struct {
	random   *rand.Rand
	messages []protoreflect.MessageDescriptor
}

func (f *filler) collect(messages protoreflect.MessageDescriptors) {
	for i := range messages.Len() {
		if message := messages.Get(i); !message.IsMapEntry() {
			f.messages = append(f.messages, message)
			f.collect(message.Messages())
		}
	}
}

func pick[T any](f filler, choices ...T) T {
	return choices[f.random.Intn(len(choices))]
}

func (f filler) message(descriptor protoreflect.MessageDescriptor, depth int) *dynamicpb.Message {
	message, fields := dynamicpb.NewMessage(descriptor), descriptor.Fields()
	set := func(index int, value any) { message.Set(fields.Get(index), protoreflect.ValueOf(value)) }
	nanos := pick(f, 0, 5_000_000, 5_000, f.random.Int31n(1e9))
	switch descriptor.FullName() {
	case "google.protobuf.Timestamp":
		set(0, pick(f, -62135596800, 253402300799, 0, f.random.Int63n(1<<33)-1<<32))
		set(1, nanos)
	case "google.protobuf.Duration":
		sign := pick[int32](f, 1, -1)
		set(0, int64(sign)*pick(f, 0, 315576000000, f.random.Int63n(1e6)))
		set(1, sign*nanos)
	case "google.protobuf.FieldMask":
		for range f.random.Intn(3) {
			message.Mutable(fields.Get(0)).List().Append(protoreflect.ValueOf(pick(f, "a", "display_name", "b.c_d")))
		}
	case "google.protobuf.Any":
		if depth > 0 {
			packed := pick(f, f.messages...)
			set(0, "type.googleapis.com/"+string(packed.FullName()))
			set(1, encode(f.message(packed, depth-1)))
		}
	case "google.protobuf.Value":
		// It needs exactly one field, and its number must be finite.
		if field := fields.Get(f.random.Intn(fields.Len())); field.Kind() == protoreflect.DoubleKind {
			set(field.Index(), f.random.NormFloat64())
		} else {
			message.Set(field, f.value(field, depth))
		}
	default:
		for i := range fields.Len() {
			f.fill(message, fields.Get(i), depth)
		}
	}
	return message
}

func (f filler) fill(message *dynamicpb.Message, field protoreflect.FieldDescriptor, depth int) {
	if f.random.Intn(3) == 0 || (field.Message() != nil && depth <= 0) {
		return
	}
	for range 1 + f.random.Intn(2) {
		switch {
		case field.IsMap():
			message.Mutable(field).Map().Set(f.value(field.MapKey(), 0).MapKey(), f.value(field.MapValue(), depth))
		case field.IsList():
			message.Mutable(field).List().Append(f.value(field, depth))
		default:
			message.Set(field, f.value(field, depth))
		}
	}
}

func (f filler) value(field protoreflect.FieldDescriptor, depth int) protoreflect.Value {
	bits := pick(f, 0, 1, math.MaxUint64, math.MaxInt64, 1<<63, 1<<31, f.random.Uint64(), f.random.Uint64())
	// Negative zero is missing because prost takes it for the default, and does not encode it.
	float := pick(f, 0, 0.1, 1e21, math.NaN(), math.Inf(1), math.Inf(-1), math.MaxFloat32, f.random.NormFloat64())
	switch field.Kind() {
	case protoreflect.MessageKind, protoreflect.GroupKind:
		return protoreflect.ValueOfMessage(f.message(field.Message(), depth-1))
	case protoreflect.EnumKind:
		values := field.Enum().Values()
		if !field.Enum().IsClosed() && field.Enum().Name() != "NullValue" && f.random.Intn(8) == 0 {
			return protoreflect.ValueOfEnum(-12345)
		}
		return protoreflect.ValueOfEnum(values.Get(f.random.Intn(values.Len())).Number())
	case protoreflect.BoolKind:
		return protoreflect.ValueOf(bits%2 == 1)
	case protoreflect.StringKind:
		return protoreflect.ValueOf(pick(f, "", "text", "\"\\/\n\x00<", "ä\u2028😀", "null"))
	case protoreflect.BytesKind:
		return protoreflect.ValueOf([]byte{0xfb, 0xff, byte(bits), byte(bits >> 8)}[:f.random.Intn(5)])
	case protoreflect.FloatKind:
		return protoreflect.ValueOf(float32(float))
	case protoreflect.DoubleKind:
		return protoreflect.ValueOf(pick(f, float, float, math.MaxFloat64, math.SmallestNonzeroFloat64))
	case protoreflect.Int32Kind, protoreflect.Sint32Kind, protoreflect.Sfixed32Kind:
		return protoreflect.ValueOf(int32(bits))
	case protoreflect.Uint32Kind, protoreflect.Fixed32Kind:
		return protoreflect.ValueOf(uint32(bits))
	case protoreflect.Uint64Kind, protoreflect.Fixed64Kind:
		return protoreflect.ValueOf(bits)
	default:
		return protoreflect.ValueOf(int64(bits))
	}
}
