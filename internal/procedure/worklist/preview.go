package worklist

import "gongzhi/internal/procedure"

// ListPreview is how a case will change the district's list, and the notice that will say so.
type ListPreview struct {
	Changes []ItemChange `json:"changes"`
	Title   string       `json:"title" doc:"the title of the notice; empty when the case changes no list"`
	Text    string       `json:"text"`
}

// ItemChange is what happened to one item between two versions of a list.
type ItemChange struct {
	Op  string              `json:"op" enum:"add,change,remove"`
	No  string              `json:"no"`
	Old *procedure.ListItem `json:"old,omitempty" doc:"the item as it was; absent when added"`
	New *procedure.ListItem `json:"new,omitempty" doc:"the item as it is; absent when removed"`
}

// PreviewList returns a ListPreview with the notice of a new list version and no Changes. why is the reason, more an
// optional last line.
func PreviewList(why, more string) ListPreview {
	view := ListPreview{
		Changes: []ItemChange{},
		Title:   "社区工作清单变更公告",
		Text:    "清单新版自公布之日起施行。" + why + "。",
	}
	if more != "" {
		view.Text += "\n" + more
	}
	return view
}
