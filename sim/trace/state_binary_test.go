package trace

import (
	"reflect"
	"strconv"
	"testing"
	"unsafe"
)

// populate gives every field below v a distinct value, exported or not.
func populate(v reflect.Value, n *int) {
	*n++
	switch v = reflect.NewAt(v.Type(), unsafe.Pointer(v.UnsafeAddr())).Elem(); v.Kind() {
	case reflect.Struct:
		if v.Type() == reflect.TypeFor[Event]() {
			v.Set(reflect.ValueOf(Event{Kind: Fault, Seq: *n, What: WhatCrash}))
			return
		}
		for _, field := range v.Fields() {
			populate(field, n)
		}
	case reflect.Slice:
		v.Set(reflect.MakeSlice(v.Type(), 1, 1))
		populate(v.Index(0), n)
	case reflect.Pointer:
		v.Set(reflect.New(v.Type().Elem()))
		populate(v.Elem(), n)
	case reflect.String:
		v.SetString(strconv.Itoa(*n))
	case reflect.Bool:
		v.SetBool(true)
	case reflect.Uint8:
		v.SetUint(1)
	default:
		v.SetInt(int64(*n))
	}
}

func TestStateEncodingCoversEveryField(t *testing.T) {
	want := new(State)
	populate(reflect.ValueOf(want).Elem(), new(int))
	want.History = append(want.History, want.Last)
	b := AppendState(nil, want)
	got, rest, err := ReadState(b)
	if err != nil || len(rest) > 0 || !reflect.DeepEqual(got, want) || got.History[1] != got.Last {
		t.Fatalf("got %+v and %v, want %+v", got, err, want)
	}
	for n := range b {
		if _, _, err := ReadState(b[:n]); err == nil {
			t.Errorf("the first %d of %d bytes were accepted", n, len(b))
		}
	}
}
