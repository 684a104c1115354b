package gate

// The gates of small purchases and grant projects.
const (
	SmallStepsPrecedeTasks ID = "the steps of a small purchase may precede their tasks" // next
	AgreementPrecedesTask  ID = "a grant agreement may precede its task"                // next
	ProjectSkipsPastWaits  ID = "a project does not wait for a day that has passed"     // next
)
