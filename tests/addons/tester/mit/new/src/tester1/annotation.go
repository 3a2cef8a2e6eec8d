package tester

// Annotate needs the tester's own process, so the adapter must replace it.
func Annotate(tag, summary, details string) {
	panic("no tester is running")
}
