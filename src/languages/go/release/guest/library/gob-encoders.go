// Joins the package encoding/gob for a handout's own tests (src/languages/go/release/patches/test-patches.ts).
package gob

import (
	"io"
	"reflect"
	"unsafe"
)

// labsEncoderParts is what an encoder would allocate piece by piece for a short message.
type labsEncoderParts struct {
	writers     [2]io.Writer
	count       encoderState
	states      [2]encoderState
	countBuffer encBuffer
	// The first types that were sent. The others are in the encoder's map.
	types [8]unsafe.Pointer
	ids   [8]typeId
	sent  int
}

func labsNewEncoder(w io.Writer) *Encoder {
	enc := &Encoder{sent: make(map[reflect.Type]typeId)}
	parts := &enc.labs
	parts.writers[0], parts.states[0].next = w, &parts.states[1]
	parts.count.enc, parts.states[0].enc, parts.states[1].enc = enc, enc, enc
	parts.count.b, parts.countBuffer.data = &parts.countBuffer, parts.countBuffer.scratch[:0]
	enc.w, enc.countState, enc.freeList = parts.writers[:1], &parts.count, &parts.states[0]
	enc.byteBuf.data = make([]byte, 0, 256)
	return enc
}

func (enc *Encoder) labsSent(t reflect.Type) (typeId, bool) {
	parts, address := &enc.labs, labsAddress(t)
	for i, each := range parts.types[:parts.sent] {
		if each == address {
			return parts.ids[i], true
		}
	}
	if len(enc.sent) == 0 {
		return 0, false
	}
	id, isSent := enc.sent[t]
	return id, isSent
}

func (enc *Encoder) labsSentID(t reflect.Type) typeId {
	id, _ := enc.labsSent(t)
	return id
}

func (enc *Encoder) labsSentCount() int { return enc.labs.sent + len(enc.sent) }

func (enc *Encoder) labsNoteSent(t reflect.Type, id typeId) {
	parts, address := &enc.labs, labsAddress(t)
	for i := range parts.types {
		if i == parts.sent {
			parts.types[i] = address
			parts.sent++
		}
		if parts.types[i] == address {
			parts.ids[i] = id
			return
		}
	}
	enc.sent[t] = id
}

// labsSendFields sends the types of a struct's fields. After the first time it visits only those that may have a definition.
func (enc *Encoder) labsSendFields(w io.Writer, state *encoderState, ut *userTypeInfo) {
	if ut.labsFields != nil {
		for _, t := range ut.labsFields {
			enc.sendType(w, state, t)
		}
		return
	}
	fields := []reflect.Type{}
	for i := 0; i < ut.base.NumField(); i++ {
		field := ut.base.Field(i)
		if !isExported(field.Name) {
			continue
		}
		enc.sendType(w, state, field.Type)
		if _, isDefined := enc.labsSent(userType(field.Type).base); isDefined {
			fields = append(fields, field.Type)
		}
	}
	if enc.err == nil {
		ut.labsFields = fields
	}
}
