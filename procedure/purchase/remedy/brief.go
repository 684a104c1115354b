package remedy

import "gongzhi/procedure"

// shownFields returns the fields that the task of each stage of p shows: see procedure.Intake.Shows. All stages deal with one letter.
func shownFields(p procedure.Procedure) map[string][]string {
	titles, _ := p.Fields()
	var letter []string
	for _, field := range []string{"purchase", "challenge", "by", "received", "about", "points", "holds"} {
		if titles[field] != "" {
			letter = append(letter, field)
		}
	}
	shows := map[string][]string{}
	for _, stage := range p.Stages {
		shows[stage.Name] = letter
	}
	return shows
}
