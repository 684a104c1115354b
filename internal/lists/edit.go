package lists

import (
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/spreadsheet"
)

// ListEntry is an item of the list of community work as a user edits it. It lacks the fields that only an approved
// case can set.
type ListEntry struct {
	No         string   `json:"no,omitempty" doc:"the item's number on the list in force; empty for a new item"`
	Title      string   `json:"title"`
	Kind       string   `json:"kind" enum:"duty,assist,negative"`
	Department string   `json:"department,omitempty"`
	Part       string   `json:"part,omitempty" text:"lines"`
	Frequency  string   `json:"frequency,omitempty"`
	Basis      string   `json:"basis,omitempty"`
	Keywords   []string `json:"keywords,omitempty" doc:"the keywords of the item; if empty, they are derived from the title"`
	ValidUntil string   `json:"valid_until,omitempty"`
}

// Edit validates the entries by the rules of an import, and returns them as numbered items. current are
// the items in force.
func Edit(entries []ListEntry, current []procedure.ListItem) ([]procedure.ListItem, error) {
	if len(entries) == 0 {
		return nil, procedure.Errorf(procedure.Invalid, "list.empty", "清单须至少包含一个事项。")
	}

	own := map[string]procedure.ListItem{}
	for _, item := range WithoutAdmitted(current) {
		own[item.No] = item
	}

	r := reader{current: current}
	numbers, titles := map[string]bool{}, map[[2]string]bool{}
	for _, e := range entries {
		item, why := e.toItem(own[e.No])
		_, known := own[e.No]
		switch {
		case why != "":
		case e.No != "" && !known:
			why = "现行清单中未找到可修改的第 " + spreadsheet.Shorten(e.No) + " 项。新增事项无需填写序号；准入事项由系统根据办理结果列入或移出"
		case e.No != "" && numbers[e.No]:
			why = "第 " + e.No + " 项重复"
		case titles[[2]string{item.Kind, item.Title}]:
			why = "该清单中已有同名事项"
		}
		if why != "" {
			return nil, procedure.Errorf(procedure.Invalid, "list.item", "事项「%s」：%s。清单未作修改。",
				spreadsheet.Shorten(e.Title), why)
		}
		numbers[e.No], titles[[2]string{item.Kind, item.Title}] = true, true
		r.report.Items = append(r.report.Items, item)
	}

	r.numberItems()
	return r.report.Items, nil
}

// toItem returns the stored item was, updated from e, or why e is invalid. Missing keywords are derived from the title.
func (e ListEntry) toItem(was procedure.ListItem) (item procedure.ListItem, why string) {
	given := procedure.ListItem{
		No:         e.No,
		Title:      strings.Join(strings.Fields(e.Title), " "),
		Kind:       e.Kind,
		Department: e.Department,
		Part:       e.Part,
		Frequency:  e.Frequency,
		Basis:      e.Basis,
		Keywords:   e.Keywords,
		ValidUntil: e.ValidUntil,
	}

	item = was
	for _, c := range columns {
		text := strings.TrimSpace(c.text(given))
		switch {
		case text == "" && c.required:
			why = "未填写"
		case text == strings.TrimSpace(c.text(was)):
			continue
		default:
			if why = (spreadsheet.Cell{Text: strings.Join(strings.Fields(text), " ")}).WhyUnusable(c.limit); why == "" {
				why = c.set(&item, text)
			}
		}
		if why != "" {
			return item, c.head + "字段" + why
		}
	}

	if len(item.Keywords) == 0 && (item.Title != was.Title || len(was.Keywords) > 0) {
		item.Keywords = keywordsFromTitle(item.Title)
	}
	if !slices.Equal(item.Keywords, was.Keywords) {
		if why = checkKeywords(item.Keywords); why != "" {
			return item, "检索词" + why
		}
	}

	return item, ""
}
