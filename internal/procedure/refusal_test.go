package procedure_test

import (
	"strings"
	"testing"

	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/admissions/revision"
	"gongzhi/internal/procedure"
)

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
