package contracts

import (
	"cmp"
	"context"
	"encoding/json"
	"maps"
	"net/url"
	"regexp"
	"slices"

	"gongzhi/internal/access"
	"gongzhi/internal/access/partial"
	"gongzhi/internal/cases/damage"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/contracts"
	"gongzhi/internal/record"
	"gongzhi/rules/identity"
	"gongzhi/server/purchases/tenders"
	"gongzhi/server/rest"
)

// This file publishes purchases in the Open Contracting Data Standard (OCDS). An ocid is the standard's identifier of
// a contracting process, and begins with a prefix that is registered for the publisher.

const openDataPath = "/api/v1/public/ocds/"

var (
	errNotPublic = procedure.Errorf(procedure.NotFound, "ocds.none",
		"未找到该编号的采购，或该采购尚未发布公告。小额采购的数据不对外开放。")
	ocidPrefix = regexp.MustCompile(`^ocds-[a-z0-9]{6}$`)
	// prefixSetterRoles are the roles that set the prefix of their district.
	prefixSetterRoles = []procedure.Role{procedure.Admin, procedure.GovernmentOffice}
)

// PrefixQuery replaces the district's ocid prefix for one request.
type PrefixQuery struct {
	Prefix string `query:"prefix" maxLength:"32" pattern:"^[a-z0-9-]*$" doc:"the publisher's prefix, as the Open Contracting Partnership has given it: ocds-213czf"`
}

type releaseInput struct {
	rest.IDPath
	PrefixQuery
}

type publicReleasesInput struct {
	Purchase string `path:"purchase" maxLength:"40" doc:"number of a purchase or a call, or of one of its lots or projects"`
	PrefixQuery
}

// loadDisclosure returns the public record of a case. It is empty for an unknown number, and for a procedure
// without open data.
func (s *Service) loadDisclosure(
	ctx context.Context,
	number string,
) (record.Case, purchases.Disclosure, error) {
	kase, err := s.Reader.Case(ctx, access.Everything, number)
	if procedure.AsError(err) != nil {
		return kase, purchases.Disclosure{}, nil
	}

	disclose := s.Hooks[kase.Kind].Disclose
	if err != nil || disclose == nil {
		return kase, purchases.Disclosure{}, err
	}
	filing, err := s.Reader.CaseFiling(ctx, number)
	if err != nil {
		return kase, purchases.Disclosure{}, err
	}

	events, err := s.Reader.Events(ctx, number, 0, 0)
	if err != nil {
		return kase, purchases.Disclosure{}, err
	}
	if len(filing.Versions) > 0 {
		filing.Form = filing.Versions[0].Form
	}

	d, err := disclose(filing.Form, events)
	return kase, d, err
}

// loadReleaseSources returns the notices, contract books and renewals of the purchase or call to which a case belongs,
// and of its lots or projects, for open data. It sets pub.Unit, pub.Buyer, pub.Page and pub.Renews. It returns nil if
// no notice was published.
func (s *Service) loadReleaseSources(
	ctx context.Context, number string, pub *contracts.Publication,
) ([]contracts.Source, error) {
	root, d, err := s.loadDisclosure(ctx, number)
	if err == nil && d.Parent != "" {
		root, d, err = s.loadDisclosure(ctx, d.Parent)
	}
	if err != nil || len(d.Notices) == 0 {
		return nil, err
	}

	pub.Unit, pub.Buyer = root.Unit, cmp.Or(d.Notices[0].Buyer, root.UnitName)
	pub.Page = func(number string) string { return s.Proxies.Origin(ctx, s.PublicURL) + tenders.PublicPath(number) }
	if d.Renews != "" {
		_, prior, err := s.loadDisclosure(ctx, d.Renews)
		if err != nil {
			return nil, err
		}
		if n := len(prior.Notices); n > 0 {
			pub.Renews = prior.Notices[n-1].Process
		}
	}

	summaries, err := s.Contracts.Contracts(ctx)
	if err != nil {
		return nil, err
	}

	var all []contracts.Source
	for i, member := range append([]string{root.Number}, d.Parts...) {
		part := d
		if i > 0 {
			if _, part, err = s.loadDisclosure(ctx, member); err != nil {
				return nil, err
			}
		}

		if i > 0 && part.Parent != root.Number {
			continue
		}
		books, err := s.booksOf(ctx, member, summaries)
		if err != nil {
			return nil, err
		}

		renewals, err := s.renewalsOf(ctx, member, part)
		if err != nil {
			return nil, err
		}
		all = append(all, contracts.Source{Notices: part.Notices, Books: books, Renewals: renewals})
	}

	return all, nil
}

// renewalsOf returns the first notice of each case that renews the contract of a case.
func (s *Service) renewalsOf(
	ctx context.Context, number string, d purchases.Disclosure,
) (notices []purchases.Notice, err error) {
	if !slices.ContainsFunc(d.Notices, func(n purchases.Notice) bool { return n.Contract != nil }) {
		return nil, nil
	}
	for _, child := range d.Parts {
		_, next, err := s.loadDisclosure(ctx, child)
		if err != nil {
			return nil, err
		}
		if next.Renews == number && len(next.Notices) > 0 {
			notices = append(notices, next.Notices[0])
		}
	}
	return notices, nil
}

// booksOf returns the books of all contracts that were registered for a case, void ones too, oldest first.
func (s *Service) booksOf(
	ctx context.Context, number string, summaries []contracts.Summary,
) (books []contracts.StoredBook, err error) {
	for _, c := range summaries {
		if c.Case != number {
			continue
		}
		b, err := s.Contracts.Contract(ctx, c.ID)
		if err != nil {
			return nil, err
		}
		books = append(books, contracts.StoredBook{ID: c.ID, Book: b})
	}
	slices.SortStableFunc(books, func(a, b contracts.StoredBook) int {
		return a.Entries[0].At.Compare(b.Entries[0].At)
	})
	return books, nil
}

// prefixOf returns the ocid (open contracting id) prefix: that of the request, else that of the unit's district,
// else the default.
func (s *Service) prefixOf(ctx context.Context, unit string, q PrefixQuery) (string, error) {
	units, err := s.Access.Units(ctx)
	if err != nil {
		return "", err
	}
	own, err := s.Contracts.OpenDataPrefix(ctx, access.DistrictOf(unit, units))
	return cmp.Or(q.Prefix, own, contracts.DefaultPrefix), err
}

// contractRelease returns the current state of a contract as open data.
func (s *Service) contractRelease(
	ctx context.Context,
	in *releaseInput,
) (*rest.Reply[contracts.Release], error) {
	h, err := s.LoadContract(ctx, in.ID)
	if err != nil {
		return nil, err
	}

	pub := contracts.Publication{
		URI:   "urn:gongzhi:contract:" + in.ID,
		Unit:  h.Book.Unit,
		Buyer: h.Units[h.Book.Unit].Name,
	}

	sources, err := s.loadReleaseSources(ctx, h.Book.Case, &pub)
	if err != nil {
		return nil, err
	}
	if pub.Prefix, err = s.prefixOf(ctx, pub.Unit, in.PrefixQuery); err != nil {
		return nil, err
	}

	release, err := contracts.LatestRelease(pub, sources, contracts.StoredBook{ID: in.ID, Book: h.Book})
	return rest.Answer(release), err
}

// publicReleases returns the public history of a purchase as Open Contracting (OCDS) releases. They are raw JSON,
// because early releases lack fields that the release of a contract has.
func (s *Service) publicReleases(
	ctx context.Context,
	in *publicReleasesInput,
) (*rest.Reply[json.RawMessage], error) {
	pub := contracts.Publication{URI: "urn:gongzhi:purchase:" + url.PathEscape(in.Purchase)}
	sources, err := s.loadReleaseSources(ctx, in.Purchase, &pub)
	if err != nil || len(sources) == 0 {
		return nil, cmp.Or(err, error(errNotPublic))
	}
	if pub.Prefix, err = s.prefixOf(ctx, pub.Unit, in.PrefixQuery); err != nil {
		return nil, err
	}
	release, err := contracts.Releases(pub, sources)
	if err != nil {
		return nil, err
	}
	raw, err := json.Marshal(release)
	return rest.Answer(json.RawMessage(identity.MaskCards(string(raw)))), err
}

// PublicPurchase points to the releases of a purchase.
type PublicPurchase struct {
	Number string `json:"number"`
	URL    string `json:"url" doc:"the path of the purchase's release package"`
}

// publicPurchases lists the purchases and calls that have a notice, the newest first. A page may be empty and
// still have a next one.
func (s *Service) publicPurchases(
	ctx context.Context, in *rest.Paging,
) (*rest.Reply[partial.Page[PublicPurchase]], error) {
	var page partial.Page[PublicPurchase]
	page.Items = []PublicPurchase{}
	kinds := slices.DeleteFunc(slices.Sorted(maps.Keys(s.Hooks)), func(k procedure.Kind) bool {
		return s.Hooks[k].Disclose == nil
	})
	if len(kinds) == 0 {
		return rest.Answer(page), nil
	}

	found, err := s.Reader.Cases(ctx, access.Everything, record.CaseFilter{
		Kinds: kinds,
		Sort:  "started",
		After: in.After,
		Limit: min(in.Limit, 50),
	})
	if err != nil {
		return nil, err
	}

	page.Next = found.Next
	for _, c := range found.Items {
		_, d, err := s.loadDisclosure(ctx, c.Number)
		if err := damage.Skip(ctx, err); err != nil {
			return nil, err
		}
		if d.Parent == "" && len(d.Notices) > 0 {
			page.Items = append(page.Items, PublicPurchase{
				c.Number,
				rest.Path(ctx, openDataPath+url.PathEscape(c.Number)),
			})
		}
	}

	page.View = partial.DescribeDamage(ctx)
	return rest.Answer(page), nil
}

// OpenDataPrefix is the ocid prefix of a district.
type OpenDataPrefix struct {
	Prefix string `json:"prefix" maxLength:"32" doc:"the publisher's prefix, as the Open Contracting Partnership has given it: ocds-213czf; empty: none is set"`
	rest.Revised
}

// OpenDataSettings is the prefix of the session's district, and whether the session may set it.
type OpenDataSettings struct {
	OpenDataPrefix
	May bool `json:"may"`
}

// prefixDistrict returns the session's district, and whether one of its posts may set the prefix there.
func (s *Service) prefixDistrict(ctx context.Context) (district string, may bool, err error) {
	units, err := s.Access.Units(ctx)
	for _, seat := range access.From(ctx).Seats("") {
		if slices.Contains(prefixSetterRoles, seat.Post.Role) {
			return access.DistrictOf(seat.Post.Unit, units), true, err
		}
		district = cmp.Or(district, access.DistrictOf(seat.Post.Unit, units))
	}
	return district, false, err
}

func (s *Service) getOpenDataSettings(
	ctx context.Context,
	_ *rest.None,
) (*rest.Reply[OpenDataSettings], error) {
	district, may, err := s.prefixDistrict(ctx)
	if err != nil {
		return nil, err
	}
	prefix, err := s.Contracts.OpenDataPrefix(ctx, district)
	return rest.Answer(OpenDataSettings{OpenDataPrefix{prefix, rest.RevisionOf(prefix)}, may}), err
}

// setOpenData validates and stores the ocid prefix of the user's district.
func (s *Service) setOpenData(
	ctx context.Context, in *rest.Body[OpenDataPrefix],
) (*rest.Reply[OpenDataSettings], error) {
	district, _, err := s.prefixDistrict(ctx)
	if err != nil {
		return nil, err
	}
	if !ocidPrefix.MatchString(in.Body.Prefix) {
		return nil, procedure.Invalidf("ocds.prefix",
			"前缀格式为“ocds-”加 6 位小写字母或数字，如 ocds-213czf。请按 Open Contracting Partnership 的答复填写。")
	}

	stored, err := s.Contracts.OpenDataPrefix(ctx, district)
	if err != nil {
		return nil, err
	}
	if err := in.Body.Check(rest.RevisionOf(stored), rest.RevisionOf(in.Body.Prefix)); err != nil {
		return nil, err
	}

	if err := s.Contracts.SetOpenDataPrefix(ctx, district, in.Body.Prefix); err != nil {
		return nil, err
	}
	return s.getOpenDataSettings(ctx, nil)
}
