package procedure

import "encoding/json"

// LastOpinion returns what was written with the last answer to a stage, for a notice. It passes over the advice of added signers and
// helpers, whose answers are not among the stage's options.
func (s Stage) LastOpinion(events []Event) (text string) {
	for _, e := range events {
		var a Answered
		if e.Type != TaskAnswered || json.Unmarshal(e.Data, &a) != nil || a.Stage != s.Name {
			continue
		}
		if _, own := s.Option(a.Answer); own {
			text = e.Note
		}
	}
	return text
}
