// Package guards has tests that pass only if they are confined.
package guards
