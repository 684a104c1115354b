package procedure_test

import (
	"slices"
	"strings"
	"testing"

	"gongzhi/procedure"
	"gongzhi/procedure/admission"
	"gongzhi/procedure/refusal"
	"gongzhi/procedure/revision"
	"gongzhi/rules"
)

// The receipt states what was found, and points to the admission only where there is one.
func TestAReceiptSaysWhatIsSo(t *testing.T) {
	t.Parallel()
	list := context().Items
	today := date("2026-09-07")
	for _, c := range []struct {
		matter string
		reason refusal.Reason
		items  []rules.Item
		says   string
		admits bool
	}{
		{"商户扫码率 95%", "", list, "属于负面清单第 20 项", false},
		{"商户扫码率 95%", refusal.OffList, list, "属于负面清单第 20 项", false},
		{"商户扫码率 95%", refusal.Unfunded, list, "未随事转费", false},
		{"抄写水表", "", list, "不在社区工作清单，也未经准入", true},
		{"抄写水表", refusal.Negative, list, "不在社区工作清单，也未经准入", true},
		{"疫苗接种通知以外的上门登记", refusal.OffList, list, "不是同一事项，未经准入", true},
		{"抄写水表", "", nil, "该工作未经准入", true},
	} {
		f := refusal.Form{Matter: c.matter, Department: "XW-SWJ", Reason: c.reason}
		for _, finding := range refusal.Check(f, today, []string{"XW-SWJ"}, c.items) {
			if finding.Level == procedure.Block {
				t.Errorf("%s: blocked by %s", c.matter, finding.Message)
			}
		}
		text := refusal.Receipt(f.Normalized(c.items, today), c.items, "槐荫社区", "区商务局", today)
		if !strings.Contains(text, c.says) || strings.Contains(text, "可以申请社区工作准入") != c.admits ||
			!strings.Contains(text, "2026年9月7日") {
			t.Errorf("%s (%s): %s", c.matter, c.reason, text)
		}
	}

	if found := refusal.SuggestReason(list, "疫苗接种通知"); found != "" {
		t.Errorf("work that communities do is refused for %q without a person's word", found)
	}

	unlisted := refusal.Check(refusal.Form{
		Matter:     "x",
		Department: "XW-SWJ",
		Reason:     refusal.Negative,
	}, today, []string{"XW-SWJ"}, nil)
	if unlisted[0].Code != "refusal.no_list" {
		t.Errorf("a list that is not there forbids something: %v", unlisted)
	}
}

// A reason that the list contradicts is not said, and the person is asked for another one.
func TestTheListOverrulesAReason(t *testing.T) {
	t.Parallel()
	list, today := context().Items, date("2026-09-07")
	title := list[slices.IndexFunc(list, func(i rules.Item) bool { return i.Kind != rules.Negative })].Title
	for _, c := range []struct {
		matter string
		reason refusal.Reason
		code   string
		level  procedure.Weight
	}{
		{title, refusal.OffList, "refusal.listed", procedure.Block},
		{title, refusal.Negative, "refusal.not_found", procedure.Block},
		{"抄写水表", refusal.Negative, "refusal.not_found", procedure.Warn},
	} {
		found := refusal.Check(refusal.Form{
			Matter:     c.matter,
			Department: "XW-SWJ",
			Reason:     c.reason,
		}, today, []string{"XW-SWJ"}, list)
		i := slices.IndexFunc(found, func(f procedure.Finding) bool { return f.Code == c.code })
		if i < 0 || found[i].Level != c.level {
			t.Errorf("%s (%s): %v", c.matter, c.reason, found)
		}
	}
}

func TestWithoutAListNothingIsClean(t *testing.T) {
	t.Parallel()
	c := context()
	c.Items, c.NoList = nil, true
	c.Running = []admission.Running{
		{Number: "XW-ZR-2026-001", Department: "区商务局", State: procedure.Running, Form: sample()},
	}
	said := ""
	for _, f := range admission.Check(sample(), c) {
		said += f.Code + " " + f.Message + "\n"
	}

	if !strings.Contains(said, "本区暂无清单") || strings.Contains(said, "未找到相同事项") {
		t.Error(said)
	}
	if !strings.Contains(said, "admission.running 区商务局已申请相同的工作：XW-ZR-2026-001（办理中）") {
		t.Error(said)
	}
}

func TestChangesGetTheirKeywords(t *testing.T) {
	t.Parallel()
	list := []procedure.ListItem{{No: "20", Title: "重复报表", Kind: "negative", Keywords: []string{"填报系统"}}}
	f := revision.Form{
		Changes: []procedure.ListChange{
			{Op: "add", Item: procedure.ListItem{Title: "下载率指标", Kind: "negative"}},
			{Op: "change", Item: procedure.ListItem{No: "20", Title: "重复报表", Kind: "negative", Part: "拒绝"}},
			{Op: "add", Item: procedure.ListItem{Title: "拆违", Kind: "negative", Keywords: []string{"强拆"}}},
		},
	}.WithKeywords(list)
	for i, want := range []string{"下载率", "填报系统", "强拆"} {
		if got := strings.Join(f.Changes[i].Item.Keywords, "、"); got != want {
			t.Errorf("change %d: %s, want %s", i, got, want)
		}
	}
}
