package caseapi

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/lists"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/worklist"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
	"gongzhi/server/rest"
)

// listVersionsOfList returns the versions of a district's list of community work, without their items.
func (s *Service) listVersionsOfList(ctx context.Context, in *listsInput) (*rest.Reply[[]record.ListVersion], error) {
	versions, err := s.Reader.Lists(ctx, in.District)
	for i := range versions {
		versions[i].Items = nil
	}
	return rest.Answer(versions), err
}

// getList returns a version of a district's list of community work. The version in force shows today's names of units.
func (s *Service) getList(ctx context.Context, in *listInput) (*rest.Reply[record.ListVersion], error) {
	list, err := s.currentListWithPresentNames(ctx, in.District)
	if in.Version != "current" && (err != nil || in.Version != list.Version) {
		list, err = s.Reader.List(ctx, in.District, in.Version)
	}
	return rest.Answer(list), err
}

// currentListWithPresentNames returns the list in force, with today's names of the department and communities in
// its admitted items.
func (s *Service) currentListWithPresentNames(ctx context.Context, district string) (record.ListVersion, error) {
	list, err := s.Reader.List(ctx, district, "")
	if err != nil {
		return list, err
	}

	present := access.From(ctx).Units().PresentNames(district)
	list.Items = slices.Clone(list.Items)
	for i, item := range list.Items {
		if item.Case == "" {
			continue
		}
		var names []string
		for _, name := range item.Communities {
			if name = cmp.Or(present[name], name); !slices.Contains(names, name) {
				names = append(names, name)
			}
		}
		list.Items[i].Department, list.Items[i].Communities = cmp.Or(present[item.Department], item.Department), names
	}

	return list, nil
}

func (s *Service) diffLists(ctx context.Context, in *diffInput) (*rest.Reply[ListDiff], error) {
	from, err := s.Reader.List(ctx, in.District, in.From)
	if err != nil {
		return nil, err
	}
	to, err := s.Reader.List(ctx, in.District, in.To)
	return rest.Answer(ListDiff{
		District: in.District,
		From:     from.Version,
		To:       to.Version,
		Changes:  lists.Diff(from.Items, to.Items),
	}), err
}

func (s *Service) searchList(ctx context.Context, in *searchInput) (*rest.Reply[[]procedure.ListHit], error) {
	return rest.ReplyOf(s.findListHits(ctx, in))
}

// findListHits returns the list items in force that match the query, or errNoList if none does and no list
// was ever imported.
func (s *Service) findListHits(ctx context.Context, in *searchInput) ([]procedure.ListHit, error) {
	list, err := s.currentListWithPresentNames(ctx, in.District)
	if procedure.IsNotFound(err) {
		return nil, errNoList
	}
	if err != nil {
		return nil, err
	}

	hits := procedure.Hits(procedure.List{Items: list.Items}.ItemsOn(calendar.DateOf(s.Clock.Now())), in.Q)
	if len(hits) == 0 && !list.HasImportedItems() {
		return nil, errNoList
	}
	for i, h := range hits { // with the case that admitted it, and its terms
		hits[i].Item = list.Items[slices.IndexFunc(list.Items, func(item procedure.ListItem) bool {
			return item.No == h.Item.No
		})]
	}

	return hits, nil
}

// askList answers "yes", "no" or "ask" (a person must judge) to whether the district's task list lets a community be
// given the work in.Q.
func (s *Service) askList(ctx context.Context, in *searchInput) (*rest.Reply[ListAnswer], error) {
	urgent, err := s.findEmergencies(ctx, in)
	if err != nil {
		return nil, err
	}

	hits, err := s.findListHits(ctx, in)
	if errors.Is(err, errNoList) && urgent.isFound {
		hits, err = []procedure.ListHit{}, nil
	}
	if err != nil {
		return nil, err
	}

	a := listAnswer(in.Q, hits)
	today := calendar.DateOf(s.Clock.Now())
	// Where admitted items alone permit the work, the answer depends on the community and the day.
	general := slices.DeleteFunc(slices.Clone(hits), func(h procedure.ListHit) bool { return h.Item.Case != "" })
	admitted := slices.DeleteFunc(slices.Clone(hits), func(h procedure.ListHit) bool { return h.Item.Case == "" })
	switch {
	case a.Is == "yes" && listAnswer(in.Q, general).Is != "yes":
		admitted = slices.DeleteFunc(admitted, func(h procedure.ListHit) bool {
			return h.Near || !lists.Describes(h, in.Q)
		})
		a, err = s.restrictToCommunities(ctx, in, admitted, a)
		a = withStartDay(a, admitted, today)
	case a.Is == "ask":
		for _, h := range admitted {
			one := []procedure.ListHit{h}
			limits, err := s.restrictToCommunities(ctx, in, one, ListAnswer{Is: "yes"})
			if err != nil {
				return nil, err
			}
			if limits = withStartDay(limits, one, today); limits.Is != "yes" {
				a.Text += "如属" + h.Item.Citation() + "：" + limits.Text
			}
		}
	}

	a.Hits = hits
	return rest.Answer(urgent.amend(a)), err
}

// withStartDay returns a unchanged unless all items of hits start after today. It then names the first day, and turns
// "yes" into "ask".
func withStartDay(a ListAnswer, hits []procedure.ListHit, today calendar.Date) ListAnswer {
	starts := slicex.Map(hits, func(h procedure.ListHit) string { return h.Item.Start })
	if len(starts) == 0 || slices.Min(starts) <= today.String() {
		return a
	}
	first, err := calendar.ParseDate(slices.Min(starts))
	if err != nil {
		return a
	}
	text := "该项工作自 " + first.Long() + "起执行，此前不得要求社区办理。"
	if a.Is != "yes" {
		a.Text += text
		return a
	}
	return ListAnswer{Is: "ask", Title: "已准入，尚未开始", Text: text}
}

// restrictToCommunities returns the answer yes unchanged, unless the work of hits was admitted only for other
// communities than the caller's. It then returns an "ask" answer that names up to five of them. A caller outside a
// community stands for all in the district.
func (s *Service) restrictToCommunities(
	ctx context.Context, in *searchInput, hits []procedure.ListHit, yes ListAnswer,
) (ListAnswer, error) {
	units := access.From(ctx).Units()
	var bound []string
	for _, h := range hits {
		current, err := s.Reader.CaseForm(ctx, h.Item.Case)
		if err != nil && !procedure.IsNotFound(err) {
			return yes, err
		}
		bound = append(bound, worklist.AdmittedCommunities(current)...)
	}

	if bound = units.Successors(bound); len(bound) == 0 {
		return yes, nil
	}
	const named = 5
	names := slicex.Map(bound[:min(len(bound), named)], func(code string) string { return units[code].Name })
	only := "仅限" + strings.Join(names, "、")
	if len(bound) > named {
		only += fmt.Sprintf("等 %d 个社区", len(bound))
	}

	if own := units[access.From(ctx).Active.Unit]; own.Level == procedure.Community {
		if slices.Contains(bound, units.Successor(own.Code)) {
			return yes, nil
		}
		return ListAnswer{
			Is:    "ask",
			Title: "本社区不在准入范围内",
			Text:  "该项工作的准入范围" + only + "。" + own.Name + "不在此范围内，部门另行申请并获准前，社区可以拒绝承接。",
		}, nil
	}

	for _, u := range units {
		if u.Level == procedure.Community && u.District == in.District && !u.Disabled &&
			!slices.Contains(bound, u.Code) {
			return ListAnswer{
				Is:    "ask",
				Title: "准入范围仅限部分社区",
				Text:  "该项工作的准入范围" + only + "。如需交由其他社区办理，须另行申请准入，获准前相关社区可以拒绝。",
			}, nil
		}
	}

	return yes, nil
}

// listAnswer derives from the matching list items whether the work in question may be asked of a community. A
// prohibited item gives "no", a similar one "ask", unless the work has been admitted in spite of its words. Otherwise a
// duty or assistance item gives "yes" if it describes that work, and anything else gives "ask".
func listAnswer(question string, hits []procedure.ListHit) ListAnswer {
	on := func(kind string) bool {
		return slices.ContainsFunc(hits, func(h procedure.ListHit) bool {
			return h.Kind == kind && !h.Near && (kind == "negative" || lists.Describes(h, question))
		})
	}

	nearNegative := slices.ContainsFunc(hits, func(h procedure.ListHit) bool { return h.Kind == "negative" && h.Near })
	isForbidden := slices.ContainsFunc(hits, func(h procedure.ListHit) bool {
		return h.Kind == "negative" && isTitleOf(h, question)
	})
	isAdmitted := slices.ContainsFunc(hits, func(h procedure.ListHit) bool {
		return h.Item.Case != "" && isTitleOf(h, question)
	})

	switch {
	case isForbidden:
		return ListAnswer{
			Is:    "no",
			Title: "不得交由社区办理",
			Text:  "属于负面清单，不得交由社区办理，也不能申请准入。社区可以拒绝。",
		}
	case on("negative") && !isAdmitted:
		return ListAnswer{
			Is:    "no",
			Title: "不得交由社区办理",
			Text:  "涉及负面清单，不得交由社区办理，社区可以拒绝。如仅用词相同、并非该项工作，部门可写明理由申请准入。",
		}
	case nearNegative && !isAdmitted:
		return ListAnswer{
			Is:    "ask",
			Title: "与负面清单的事项相近，请核对",
			Text:  "如属同一事项，不得交由社区办理；无法确定的，请咨询准入办。",
		}
	case on("duty"):
		return ListAnswer{Is: "yes", Title: "已在职责清单中", Text: "属于社区的法定职责，无需申请准入。"}
	case on("assist"):
		text := "社区按清单写明的方式和频次协助，无需申请准入；超出的部分须另行申请。"
		if slices.ContainsFunc(hits, func(h procedure.ListHit) bool { return h.Item.Case != "" && !h.Near }) {
			text += "经准入的事项，自社区接收任务后开始执行。"
		}
		return ListAnswer{Is: "yes", Title: "已在协助清单中", Text: text}
	case len(hits) > 0:
		return ListAnswer{
			Is:    "ask",
			Title: "清单中有相近的事项，请核对",
			Text:  "如属同一事项，按清单办理；否则，部门须先申请准入，获准前社区可以拒绝。",
		}
	}

	return ListAnswer{
		Is:    "ask",
		Title: "未检索到相同或相近的事项",
		Text:  "表述不同的事项可能无法检索到，请对照下方清单。确实不在清单上的，部门须先申请准入并备足经费，获准前社区可以拒绝。",
	}
}

// isTitleOf reports whether a text is the own title of a hit's item.
func isTitleOf(h procedure.ListHit, text string) bool {
	return rules.Item{Title: h.Item.Title}.IsTitled(text)
}

// errNoList is the response in a district without a list, unless admitted work matches. An empty result would
// read as permission.
var errNoList = procedure.Errorf(procedure.NotFound, "list.not_found", "本区暂无清单。请准入办先导入社区工作清单。")
