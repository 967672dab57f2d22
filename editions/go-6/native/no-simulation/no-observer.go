package runtime

import "unsafe"

func LabsOnSystemStack(func())                                     {}
func LabsGoroutine() (id uint64, label *uintptr, isPanicking bool) { return 0, nil, false }
func LabsAside(func())                                             {}
func LabsMayWalkMaps() bool                                        { return false }
func LabsRecords() bool                                            { return false }
func LabsStartNs() int64                                           { return 0 }
func LabsIsInHeap(unsafe.Pointer) bool                             { return false }
func LabsTypeName(unsafe.Pointer) string                           { return "" }
