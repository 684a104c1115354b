package caseapi

import (
	"context"
	"errors"
	"slices"
	"strings"

	"gongzhi/internal/lists"
	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/server/rest"
)

func (s *Service) listLists(ctx context.Context, in *listsInput) (*rest.Reply[[]record.ListVersion], error) {
	versions, err := s.Reader.Lists(ctx, in.District)
	for i := range versions {
		versions[i].Items = nil
	}
	return rest.Answer(versions), err
}

func (s *Service) getList(ctx context.Context, in *listInput) (*rest.Reply[record.ListVersion], error) {
	version := in.Version
	if version == "current" {
		version = ""
	}
	list, err := s.Reader.List(ctx, in.District, version)
	return rest.Answer(list), err
}

func (s *Service) diffLists(ctx context.Context, in *diffInput) (*rest.Reply[ListDiff], error) {
	from, err := s.Reader.List(ctx, in.District, in.From)
	if err != nil {
		return nil, err
	}
	to, err := s.Reader.List(ctx, in.District, in.To)
	if err != nil {
		return nil, err
	}
	return rest.Answer(ListDiff{District: in.District, From: from.Version, To: to.Version, Changes: lists.Diff(from.Items, to.Items)}), nil
}

func (s *Service) searchList(ctx context.Context, in *searchInput) (*rest.Reply[[]procedure.ListHit], error) {
	hits, err := s.searched(ctx, in)
	return rest.Answer(hits), err
}

func (s *Service) searched(ctx context.Context, in *searchInput) ([]procedure.ListHit, error) {
	list, err := s.Reader.List(ctx, in.District, "")
	if isNotFound(err) || err == nil && !list.Brought() {
		return nil, errNoList
	}
	if err != nil {
		return nil, err
	}
	return search(list.Items, in.Q), nil
}

// askList answers whether a piece of work may be asked of a community.
func (s *Service) askList(ctx context.Context, in *searchInput) (*rest.Reply[ListAnswer], error) {
	hits, err := s.searched(ctx, in)
	a := listAnswer(hits)
	a.Hits = hits
	return rest.Answer(a), err
}

// listAnswer is what the lists say: one negative item outweighs everything else.
func listAnswer(hits []procedure.ListHit) ListAnswer {
	on := func(kind string) bool {
		return slices.ContainsFunc(hits, func(h procedure.ListHit) bool { return h.Kind == kind })
	}
	switch {
	case on("negative"):
		return ListAnswer{Is: "no", Title: "不可以", Text: "属于负面清单，不得交由社区办理，也不能申请准入。社区可以拒绝。"}
	case on("duty"):
		return ListAnswer{Is: "yes", Title: "已在职责清单中", Text: "属于社区的法定职责，无需申请准入。"}
	case on("assist"):
		return ListAnswer{Is: "yes", Title: "已在协助清单中", Text: "社区按清单写明的方式和频次协助，无需申请准入；超出的部分须另行申请。"}
	}
	return ListAnswer{Is: "ask", Title: "三张清单中都没有", Text: "部门须先申请准入并备足经费，获准以前社区可以拒绝。"}
}

// errNoList is the response to any query in a district without a list. An empty result would read as permission.
var errNoList = procedure.Errorf(procedure.NotFound, "list.not_found", "本区还没有清单。请准入办先导入社区工作清单。")

// search finds the items that contain every word of the query, or one of whose keywords the query contains.
func search(items []procedure.ListItem, query string) []procedure.ListHit {
	query = record.Searched(strings.TrimSpace(query))
	terms := strings.Fields(query)
	hits := []procedure.ListHit{}
	for _, item := range items {
		text := record.Searched(strings.Join([]string{item.No, item.Title, item.Department, item.Part, item.Basis, strings.Join(item.Keywords, " ")}, "\n"))
		var words []string
		if len(terms) > 0 && !slices.ContainsFunc(terms, func(t string) bool { return !strings.Contains(text, t) }) {
			words = append(words, terms...)
		}
		for _, k := range item.Keywords {
			if k != "" && strings.Contains(query, record.Searched(k)) && !slices.Contains(words, k) {
				words = append(words, k)
			}
		}
		if len(words) > 0 {
			hits = append(hits, procedure.ListHit{Item: item, Words: words, Kind: item.Kind})
		}
	}
	return hits
}

// isNotFound reports whether a read found nothing.
func isNotFound(err error) bool {
	var refusal *procedure.Error
	return errors.As(err, &refusal) && refusal.Kind == procedure.NotFound
}
