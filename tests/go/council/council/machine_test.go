package council

import (
	"runtime"
	"testing"
)

func TestNativeAlone(t *testing.T) {
	if runtime.GOARCH != "wasm" {
		t.Error("too real")
	}
}
