package console

// The build adds a few lines to its copy of the solution (see src/addons/tester/command/mit/hooks.rs). They use these names.

import "os"

// Call is what ClientEnd.Call does instead of using labrpc's network.
type Call = func(method string, args interface{}, reply interface{}) bool

var (
	// EndMakers has a function for each type ClientEnd in the solution. It returns an end whose calls are diverted.
	EndMakers []func(Call) interface{}
	// PersisterMakers has each function MakePersister in the solution.
	PersisterMakers []interface{}
	// SharedVariable names a package variable through which the peers could reach each other in the course's tests.
	SharedVariable string
)

// ErrNoReply is the result of a failed call, if the solution has changed Call to return an error.
var ErrNoReply = os.ErrDeadlineExceeded

// SeedOffset is added to the seeds that the solution chooses. A seed such as the current second does no harm in the
// course's tests, whose peers can share one generator. Here it would give all peers the same election timeouts.
var SeedOffset = int64(os.Getpid()) << 8
