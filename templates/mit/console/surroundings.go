package console

// surroundings is what the build has found around the solution. See src/addons/tester/command/mit/surroundings.rs.
type surroundings struct {
	// These three describe the solution's own copy of the course's tester, and are false if it has none.
	// The tester has called Snapshot since 2021, and CondInstallSnapshot only in 2021 and 2022.
	NeverCallsSnapshot            bool
	NeverCallsCondInstallSnapshot bool
	// In 2021 a snapshot was the last command. Since then it is the last index, followed by all commands.
	SnapshotIsLastCommand bool

	// The package's own folder, and then those inside it and next to it. The paths begin at the package's parent.
	Folders []string
}
