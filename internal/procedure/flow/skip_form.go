package flow

import "slices"

// warnAboutNeedlessFields warns of an answer that forces the official to fill in a required number although it only
// refuses, takes a detour or extends a deadline.
func (c *checker) warnAboutNeedlessFields() {
	kit := c.d.Procedure()
	for _, l := range c.d.Lines() {
		f := findFirst(c.d.Form, func(f Field) bool {
			return f.At == l.Name && !f.Optional && f.Computed == nil && f.isNumeric()
		})
		if l.Ask == nil || f == nil {
			continue
		}
		stage, _ := kit.Stage(l.Name)
		for i, a := range l.Ask.Answers {
			extends := slices.ContainsFunc(a.Clocks, func(act Act) bool { return act.Do == Extend })
			if (a.Danger || a.Aside || extends) && stage.Options[i].TakesForm() {
				c.locateAtLine(*l)
				c.addWarning("answer.form",
					"答复「%s」也须先填写「%s」。如无必要，请在该答复的「设置」中勾选「无需填表」", a.Label, f.Title)
			}
		}
	}
}
