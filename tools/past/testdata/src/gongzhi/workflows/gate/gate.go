package gate

import "go.temporal.io/sdk/workflow"

type ID string

const Listed ID = "listed"

func (id ID) IsNewInHistory() bool { return workflow.GetVersion(string(id)) > 0 }
