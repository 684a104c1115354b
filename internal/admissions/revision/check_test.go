package revision

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/test/findingtest"
)

func TestARemovalNamesItsItemAndIsWarnedOfIfItEndsACase(t *testing.T) {
	t.Parallel()
	list := []procedure.ListItem{
		{No: "1", Title: "事项", Kind: "assist"},
		{No: "2", Title: "事项", Kind: "assist", Case: "XW-ZR-2026-001"},
	}
	check := func(op, no string) []procedure.Finding {
		change := procedure.ListChange{Op: op, Item: procedure.ListItem{No: no, Title: "事项", Kind: "assist"}}
		return Check(Form{Title: "调整", Why: "年度调整", Changes: []procedure.ListChange{change}}, list)
	}

	findingtest.Require(t, check("remove", "1"))
	findingtest.Require(t, check("change", "2"))
	findingtest.Require(t, check("remove", "2"), "warn revision.ends_work changes.0.item.no: XW-ZR-2026-001")
	findingtest.Require(t, check("remove", ""), "block revision.unknown changes.0.item.no: 请填写")
}

// The district's own document may number the items otherwise than the stored list does.
func TestAnItemIsFoundByItsTitle(t *testing.T) {
	t.Parallel()
	list := []procedure.ListItem{
		{No: "1", Title: "人民调解", Kind: "duty"},
		{No: "2", Title: "安全检查", Kind: "assist"},
		{No: "3", Title: "安全检查", Kind: "negative"},
	}
	form := func(op string, items ...procedure.ListItem) Form {
		f := Form{Title: "调整", Why: "年度调整"}
		for _, item := range items {
			f.Changes = append(f.Changes, procedure.ListChange{Op: op, Item: item})
		}
		return f
	}
	check := procedure.ListItem{Title: "安全检查", Kind: "negative"}

	findingtest.Require(t, Check(form("remove", check), list))
	require.Equal(t, "3", form("remove", check).withNumbers(list).Changes[0].Item.No)
	require.Empty(t, form("add", check).withNumbers(list).Changes[0].Item.No)
	findingtest.Require(t, Check(form("remove", check, check), list),
		"block revision.twice changes.1.item.no: 负面清单「安全检查」重复调整")
	findingtest.Require(t, Check(form("change", procedure.ListItem{Title: "人民调解", Kind: "assist"}), list),
		"warn revision.other_item changes.0.item.no: 职责清单「人民调解」将改为协助清单「人民调解」")

	check.No = "1"
	findingtest.Require(t, Check(form("remove", check), list),
		"warn revision.other_item changes.0.item.no: 将删除职责清单「人民调解」")
}
