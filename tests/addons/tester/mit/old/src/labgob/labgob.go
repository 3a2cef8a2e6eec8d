// Package labgob encodes what a solution persists.
package labgob

import "encoding/gob"

var (
	NewEncoder = gob.NewEncoder
	NewDecoder = gob.NewDecoder
)
