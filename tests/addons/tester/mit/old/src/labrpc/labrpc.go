// Package labrpc has the one type through which a solution reaches its peers.
package labrpc

type ClientEnd struct {
	endname interface{}
}

// Call reaches nobody, so a cluster works only if the adapter has diverted it.
func (end *ClientEnd) Call(method string, args interface{}, reply interface{}) bool {
	return false
}
