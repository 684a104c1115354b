package purchases

import (
	"gongzhi/procedure"
	wt "gongzhi/workflows/workflowtest"
)

// grantVersion5Scripts returns the scripts of the version in which the answer to the objections publishes the list.
func grantVersion5Scripts(set wt.ScriptSet) []wt.Script {
	call, project := set.Get("grant").WithoutStages("result"), set.Get("grant-project-v2")
	call.Name = "grant-v5"
	project.Name = "grant-project-v5"

	version := map[string]any{procedure.VersionField: 5}
	return []wt.Script{call.WithFacts("", version), project.WithFacts("", version)}
}
