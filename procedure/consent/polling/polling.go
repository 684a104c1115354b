// Package polling declares the optional interface through which the polls feature asks an intake about its cases. It imports no procedure
// kind, so the feature does not depend on the law of any.
package polling

import "gongzhi/procedure"

// PollNotices is an Intake that writes the notices of its votes before they are published, in the words of the case that will publish them.
type PollNotices interface {
	// Paper is what the next answer to a stage publishes, with that answer; nil where it publishes nothing, or nothing yet.
	Paper(f procedure.Filing, stage string, on procedure.Hanging) (*procedure.Posted, procedure.Answer, error)
	// Schedule is for how long the notice of the vote stands, and then the vote is open.
	Schedule(f procedure.Filing) (procedure.Schedule, error)
}
