package sim

import (
	"slices"

	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
)

// Allows reports whether the task offers an answer to the person who is answering.
func (t *Turn) Allows(answer procedure.Answer) bool {
	return slices.ContainsFunc(t.Offers, func(o cases.ActionView) bool { return o.Answer == answer && o.Allowed })
}

// Writable tells whether the answer may change a field.
func (c *Case) Writable(t *Turn, field string) bool {
	return !slices.Contains(c.Stage(t.Task.Stage).Settled, field)
}

// Precheck is what the page says of the form while it is typed.
func (t *Turn) Precheck() (check hook.Check) {
	if r := t.By.Post("/tasks/"+t.Task.ID+"/check", Object{"form": t.Form}); r.OK() {
		r.Into(&check)
	}
	return check
}
