package procedure

import "slices"

// PublicAnswers declares which opinions and files reach the public, so that the console can say so where they are
// entered. A field of the form declares the same with «public» in its schema.
type PublicAnswers struct {
	// Opinions are the answers whose opinion a notice may quote. NoAnswer stands for all but Abandon and Return.
	Opinions []StageAnswer
	// Files are the stages whose attachments are published, unless the answer is Abandon or Return.
	Files []string
	// End says that a notice may quote the reason for withdrawing, terminating or abandoning the case.
	End bool
}

// Enclosed says which parts of an answer the notice that follows it publishes.
type Enclosed struct{ Opinion, Files bool }

// OpinionsOf returns the entries of PublicAnswers.Opinions for all answers of some stages.
func OpinionsOf(stages ...Stage) (answers []StageAnswer) {
	for _, s := range stages {
		answers = append(answers, StageAnswer{Stage: s.Name})
	}
	return answers
}

// Of reports whether the opinion and the files of an answer to a stage are public.
func (p PublicAnswers) Of(stage string, o Option) (opinion, files bool) {
	if o.Publishes != (Enclosed{}) {
		return o.Publishes.Opinion, o.Publishes.Files
	}

	switch o.Answer {
	case Abandon:
		return p.End && o.Opinion, false
	case Return:
		return false, false
	}

	opinion = slices.ContainsFunc(p.Opinions, func(a StageAnswer) bool {
		return a.Stage == stage && (a.Answer == NoAnswer || a.Answer == o.Answer)
	})
	return opinion, slices.Contains(p.Files, stage)
}
