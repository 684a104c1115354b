package committee

import (
	"fmt"

	"gongzhi/procedure"
)

// Findings collects what stands against a form.
type Findings []procedure.Finding

// Block adds what keeps a form from being sent.
func (f *Findings) Block(code, field, format string, args ...any) {
	*f = append(*f, procedure.Finding{Level: procedure.Block, Code: code, Field: field, Message: fmt.Sprintf(format, args...)})
}

// Warn adds what those who decide should see.
func (f *Findings) Warn(code, field, format string, args ...any) {
	*f = append(*f, procedure.Finding{Level: procedure.Warn, Code: code, Field: field, Message: fmt.Sprintf(format, args...)})
}

// Fine adds what speaks for a form: what its figures lead to.
func (f *Findings) Fine(code, field, format string, args ...any) {
	*f = append(*f, procedure.Finding{Level: procedure.Fine, Code: code, Field: field, Message: fmt.Sprintf(format, args...)})
}

// Strength compares the number of members with what is known of the committee.
func (f *Findings) Strength(c Committee, serving int64) {
	switch {
	case serving < 1 || serving > 9:
		f.Block("form.required", "serving", "请填写居民委员会现有几名成员")
	case c.Known() && serving != int64(len(c.Members)):
		f.Block("committee.serving", "serving", "居民委员会现有 %d 名成员：%s", len(c.Members), c.Names())
	}
}

// Member refuses somebody who is not on the committee, as far as that is known.
func (f *Findings) Member(c Committee, field, name string) {
	if _, sits := c.Find(name); c.Known() && name != "" && !sits {
		f.Block("committee.member", field, "%s不是现任居民委员会成员（现任：%s）", name, c.Names())
	}
}
