package catalog_test

import (
	"regexp"
	"strings"
	"testing"

	"gongzhi/internal/polls/consent"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/catalog"
	"gongzhi/rules"
)

// places are those whose rules the procedures were made after. They bind nobody elsewhere.
var places = regexp.MustCompile("北京|上海|成都|杭州|四川|川建|浙江|海南|西城|二七|清远|达州|济南|潍坊|河南")

// Official forms print what a stage stands on: a rule of another place is no basis there. What no law
// says is called 系统默认.
func TestNoBasisIsTheRuleOfAnotherPlace(t *testing.T) {
	t.Parallel()
	all := map[string]procedure.Basis{}
	for _, p := range catalog.All() {
		for _, s := range p.Stages {
			all[p.Name+"："+s.Title] = s.Basis
		}
		for _, d := range p.Displays {
			all[p.Name+"："+d.Title] = d.Basis
		}
	}

	for _, kind := range []string{"", consent.Resident, consent.UnitLift} {
		f := consent.Facts{LegalKind: kind}
		for what, of := range map[string]func() (procedure.Span, procedure.Basis){
			"清册": f.RollDisplay, "公告": f.Display, "异议期": f.Opinions, "结果": f.ResultDisplay,
		} {
			_, all[kind+"："+what] = of()
		}
	}

	for where, basis := range all {
		if places.MatchString(basis.Text) {
			t.Errorf("%s stands on a rule of another place: %s", where, basis.Text)
		}
		if strings.Contains(basis.Text, "产品默认") ||
			(strings.HasPrefix(basis.Text, "系统默认") && basis.Tag != rules.Default) {
			t.Errorf("%s does not say what it stands on: %s [%s]", where, basis.Text, basis.Tag)
		}
	}
}
