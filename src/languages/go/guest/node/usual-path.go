package node

// UsualPath stands for a path that a real machine knows, and that Go does not find here (prepare/machine.go).
type UsualPath string

// Unless returns the path that Go has found, or else the usual one.
func (usual UsualPath) Unless(found string, err error) (string, error) {
	if err != nil {
		return string(usual), nil
	}
	return found, nil
}
