package ballot

import (
	"errors"
	"strings"

	"golang.org/x/text/unicode/norm"

	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

// Some votes must be held on an official platform outside this system. Users then enter the result that the platform
// has certified, and this file validates it.

// Certify refuses a certified result unless it is from the announced platform and fits the frozen roll; it
// stores nothing. It sets c.Platform to the announced spelling, and c.Totals.All to the roll's total, of which
// the quorum is a fraction.
func (p Poll) Certify(c *Certified) error {
	switch {
	case p.Platform == "":
		return refuse(procedure.Conflict, CodeResult, "本次表决在本系统进行，不接受其他平台的结果")
	case !p.Frozen:
		return refuse(procedure.Conflict, CodeResult, "清册尚未确定，无法录入表决结果")
	case !sameText(c.Platform, p.Platform):
		return refuse(procedure.Invalid, CodeResult, "表决公告写明在“%s”表决，无法录入“%.60s”的结果",
			p.Platform, c.Platform)
	}

	c.Platform, c.Totals.All = p.Platform, p.All
	_, err := rules.Judge(p.Rule, c.Totals)
	if refusal, ok := errors.AsType[*rules.Error](err); ok {
		return refuse(procedure.Invalid, refusal.Code, "认证结果与已确定的清册（共 %d 票）不符：%s",
			p.All.Heads, refusal.Text)
	}

	return err
}

// sameText reports whether two texts are equal, ignoring character width and white space.
func sameText(a, b string) bool {
	plain := func(s string) string { return strings.Join(strings.Fields(norm.NFKC.String(s)), "") }
	return plain(a) == plain(b)
}
