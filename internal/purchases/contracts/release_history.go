package contracts

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/purchases"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// This file builds the open data of a purchase in the Open Contracting Data Standard (OCDS). The standard describes a
// contracting process, identified by an ocid, as a series of releases, one for each change. The changes come from the
// purchase's public notices and from the entries of its contracts.

// DefaultPrefix has the form of an ocid prefix, and is not registered. It is used until a district has set its own.
const DefaultPrefix = "ocds-000000"

const lotsExtension = "https://raw.githubusercontent.com/open-contracting-extensions/ocds_lots_extension/v1.1.5/extension.json"

// Publication is who publishes open data, and under which address and prefix.
type Publication struct {
	Prefix string // the ocid prefix that the Open Contracting Partnership has assigned: ocds-213czf
	URI    string
	Unit   string                     // code of the buyer
	Buyer  string                     // the buyer's name, used where no notice has one
	Page   func(number string) string // returns the address of the public page of a case
	Renews string                     // the process whose contract is renewed
}

// Source is a case with the books of its contracts.
type Source struct {
	Notices  []purchases.Notice
	Books    []StoredBook
	Renewals []purchases.Notice // the first notice of each case that renews this case's contract
}

// StoredBook is a book with its id.
type StoredBook struct {
	ID string
	*Book
}

// change is something that happened in a process. apply returns the tags of its release.
type change struct {
	id, process string
	at          time.Time
	retries     string
	apply       func(p *process) ([]string, error)
}

// releaseTime returns a time in China's zone, cut to the second. Merge tools order releases by the text of their dates.
func releaseTime(t time.Time) time.Time { return t.In(calendar.Zone).Truncate(time.Second) }

// Releases returns all public OCDS releases of a purchase or a call, with its lots or projects. sources[0] is the
// purchase or call itself. The package has no releases while nothing is public.
func Releases(pub Publication, sources []Source) (Release, error) {
	processes, err := buildProcesses(pub, sources, "")
	return pub.newPackage(slicex.FlatMap(processes, func(p *process) []ocdsRelease { return p.releases })), err
}

// nameScheme identifies a supplier whose credit code is not known.
const nameScheme = "CN-GONGZHI-NAME"

// LatestRelease returns the newest OCDS release of the contracting process that contains b, whether or not b is public
// yet. The release lists b's contract and award first. A contract without notices is a process of its own.
func LatestRelease(pub Publication, sources []Source, b StoredBook) (Release, error) {
	processes, err := buildProcesses(pub, sources, b.ID)
	at := slices.IndexFunc(processes, func(p *process) bool {
		return slices.ContainsFunc(p.releases, func(r ocdsRelease) bool {
			return slices.ContainsFunc(r.Contracts, func(c ocdsContract) bool { return c.number == b.Number })
		})
	})
	if at < 0 && err == nil {
		processes, err = applyChanges(pub, b.standaloneChanges())
	}

	if err != nil {
		return Release{}, err
	}
	releases := processes[max(at, 0)].releases

	r := releases[len(releases)-1]
	if i := slices.IndexFunc(r.Contracts, func(c ocdsContract) bool { return c.number == b.Number }); i >= 0 {
		j := slices.IndexFunc(r.Awards, func(a ocdsAward) bool { return a.ID == r.Contracts[i].AwardID })
		r.Contracts[0], r.Contracts[i] = r.Contracts[i], r.Contracts[0]
		r.Awards[0], r.Awards[j] = r.Awards[j], r.Awards[0]
	}

	for i, party := range r.Parties { // the open data gives every party an identifier
		if party.Identifier == (ocdsIdentifier{}) {
			r.Parties[i].Identifier = ocdsIdentifier{Scheme: nameScheme, ID: party.ID, LegalName: party.Name}
		}
	}

	return pub.newPackage([]ocdsRelease{r}), nil
}

func (pub Publication) newPackage(releases []ocdsRelease) Release {
	r := Release{URI: pub.URI, Version: "1.1", Publisher: named{pub.Buyer}, Releases: releases}
	for _, o := range releases {
		if o.Date.After(r.PublishedDate) {
			r.PublishedDate = o.Date
		}
		if len(o.Tender.Lots) > 0 {
			r.Extensions = []string{lotsExtension}
		}
	}
	return r
}

// buildProcesses builds the OCDS processes of some cases from their notices and public contract entries, in time order.
// The book with the id preview is included even if no notice has published it.
func buildProcesses(pub Publication, sources []Source, preview string) ([]*process, error) {
	var changes []change
	for _, s := range sources {
		var signed purchases.Notice
		for _, n := range s.Notices {
			if n.Contract != nil {
				n.Contract, signed = s.contractWithNumber(n, preview), n
			}
			changes = append(changes, change{
				id:      n.ID,
				process: n.Process,
				at:      n.At,
				retries: n.Retries,
				apply:   func(p *process) ([]string, error) { return p.applyNotice(n), nil },
			})
		}

		for _, b := range s.Books {
			if n, found := s.noticeOf(b.Book, b.ID == preview); found {
				changes = append(changes, b.changes(n)...)
			}
		}

		for _, n := range s.Renewals {
			changes = append(changes, change{
				id:      n.ID,
				process: signed.Process,
				at:      n.At,
				apply: func(p *process) ([]string, error) {
					if a := p.findAward(signed.Award); a != nil {
						a.renewals = append(a.renewals, pub.relation(n.Process, "renewalProcess"))
					}
					return []string{"contractUpdate"}, nil
				},
			})
		}
	}

	slices.SortStableFunc(changes, func(a, b change) int { return a.at.Compare(b.at) })
	return applyChanges(pub, changes)
}

// contractWithNumber returns a copy of n.Contract, with Number set if the contract was registered by n.At or is the
// book with the id preview. A preview thus has the OCDS id that the contract will get.
func (s Source) contractWithNumber(n purchases.Notice, preview string) *purchases.PublicContract {
	c := *n.Contract
	for _, b := range s.Books {
		if own, found := s.noticeOf(b.Book, false); !found || own.ID != n.ID {
			continue
		}
		if b.ID == preview {
			c.Number = b.registeredNumber()
			break
		}
		voided := slices.ContainsFunc(b.Entries, func(e Entry) bool { return e.Void != nil && !e.At.After(n.At) })
		if !b.Entries[0].At.After(n.At) && !voided {
			c.Number = b.registeredNumber()
		}
	}
	return &c
}

// noticeOf returns the contract notice of the award in force when b was registered, or the first contract notice if s
// announces no award. Without such a notice, found is true only if preview is set and the award exists; the result then
// has only Process and Award.
func (s Source) noticeOf(b *Book, preview bool) (awarded purchases.Notice, found bool) {
	for _, n := range s.Notices {
		if len(n.Awards) > 0 && (awarded.Award == "" || !n.At.After(b.Entries[0].At)) {
			awarded = purchases.Notice{Process: n.Process, Award: n.Awards[0].ID}
		}
	}
	for _, n := range s.Notices {
		if n.Step == purchases.Contracted && (awarded.Award == "" || n.Award == awarded.Award) {
			return n, true
		}
	}
	return awarded, preview && awarded.Award != ""
}

// changes returns the changes that a book's entries make to its OCDS process. n is the contract's notice: all entries
// up to its time make one change at that time. Later entries without a releaseTag make none.
func (b StoredBook) changes(n purchases.Notice) (all []change) {
	for i, e := range b.Entries {
		tag, at := b.releaseTag(e), e.At
		if !e.At.After(n.At) {
			if i+1 < len(b.Entries) && !b.Entries[i+1].At.After(n.At) {
				continue
			}
			tag, at = "contract", n.At
		}

		if tag == "contract" && n.Contract != nil { // the notice has published it
			tag = "contractUpdate"
		}
		if tag == "" {
			continue
		}

		all = append(all, change{
			id:      fmt.Sprintf("%s-%d", b.ID, e.Seq),
			process: n.Process,
			at:      at,
			apply: func(p *process) ([]string, error) {
				then, err := Fold(b.Entries[:i+1])
				switch a := p.findAward(n.Award); {
				case err != nil || a == nil:
				case !then.Void:
					a.book, a.bookID = then, b.ID
				case a.bookID == b.ID:
					a.book = nil
				}
				return []string{tag}, err
			},
		})
	}
	return all
}

// standaloneChanges returns the changes of a contract that is a process of its own. Voiding it withdraws the process.
func (b StoredBook) standaloneChanges() []change {
	all := b.changes(purchases.Notice{Process: b.ID, Award: b.registeredNumber()})
	for i, c := range all {
		all[i].apply = func(p *process) ([]string, error) {
			if i == 0 {
				p.tender = ocdsTender{
					ID:       cmp.Or(b.Case, b.ID),
					Title:    b.Item,
					Status:   "complete",
					Value:    ocdsValueOfFen(b.Budget),
					Category: "services",
					Method:   ocdsMethod(b.Channel, b.Case != "" && b.Channel == rules.Grant),
					Details:  b.Channel.Label(),
				}
				public := purchases.PublicAward{ID: b.registeredNumber(), Firms: b.Provider.firms(), Fen: b.Price}
				p.awards = []award{p.newAward(public)}
			}

			tags, err := c.apply(p)
			if b.Void && i == len(all)-1 {
				p.tender, p.awards = ocdsTender{ID: p.tender.ID, Status: "withdrawn"}, nil
			}
			return tags, err
		}
	}
	return all
}

// applyChanges applies changes in order. Each that alters its process makes a release, at least a second
// after the one before.
func applyChanges(pub Publication, changes []change) (all []*process, err error) {
	for _, c := range changes {
		i := slices.IndexFunc(all, func(p *process) bool { return p.id == c.process })
		if i < 0 {
			i, all = len(all), append(all, pub.newProcess(c))
		}
		p := all[i]
		tags, err := c.apply(p)
		if err != nil {
			return nil, err
		}

		r := p.state()
		now, err := r.jsonTree()
		if err != nil {
			return nil, err
		}
		if len(tags) == 0 || p.tender.Status == "" || reflect.DeepEqual(now, p.last) {
			continue
		}

		r.OCID = pub.Prefix + "-" + p.id
		r.ID = c.id
		r.Date = releaseTime(c.at)
		r.Tag = tags
		r.earlier = p.merged
		if n := len(p.releases); n > 0 && !r.Date.After(p.releases[n-1].Date) {
			r.Date = p.releases[n-1].Date.Add(time.Second)
		}

		p.releases = append(p.releases, r)
		p.last = now
		p.merged = overlay(p.merged, now, keepValue)
	}
	return all, nil
}

// newProcess starts the OCDS process of a change, linked to the failed process that it retries or the
// one that it renews.
func (pub Publication) newProcess(c change) *process {
	p := &process{id: c.process, page: pub.Page, buyer: ocdsRef{pub.Unit, pub.Buyer}, tender: ocdsTender{ID: c.process}}
	if other := cmp.Or(c.retries, pub.Renews); other != "" {
		relationship := map[bool]string{true: "unsuccessfulProcess", false: "prior"}[c.retries != ""]
		p.related = []ocdsRelated{pub.relation(other, relationship)}
	}
	return p
}

// relation returns an OCDS link to another process.
func (pub Publication) relation(process, relationship string) ocdsRelated {
	return ocdsRelated{
		ID:           process,
		Relationship: []string{relationship},
		Scheme:       "ocid",
		Identifier:   pub.Prefix + "-" + process,
	}
}
