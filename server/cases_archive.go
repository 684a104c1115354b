package server

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/url"
	"slices"
	"time"

	"gongzhi/procedure"
	"gongzhi/server/rest"
)

// ArchivePart is a part of the file of a case (档案): the papers that came in during a part of the matter.
type ArchivePart struct {
	Title  string         `json:"title"`
	Papers []ArchivePaper `json:"papers"`
}

// ArchivePaper is a paper, or a page of the console that stands for one.
type ArchivePaper struct {
	Name string    `json:"name"`
	What string    `json:"what" doc:"how it came in"`
	At   time.Time `json:"at"`
	Link string    `json:"link"`
	File bool      `json:"file" doc:"the link is a download"`

	content func(context.Context) ([]byte, error) // of a file or a notice
	by      procedure.Actor                       // whom What names
}

// caseFile collects papers under the titles of their parts.
type caseFile []ArchivePart

func (a *caseFile) add(part string, p ArchivePaper) {
	i := slices.IndexFunc(*a, func(o ArchivePart) bool { return o.Title == part })
	if i < 0 {
		*a, i = append(*a, ArchivePart{Title: part}), len(*a)
	}
	(*a)[i].Papers = append((*a)[i].Papers, p)
}

func casePage(number, query string) string { return "/cases/" + url.PathEscape(number) + query }

// caseArchive is every paper of a case in one list, with those of the cases that were filed about it, the offers and the contract: what an
// auditor asks for. It shows nobody more than the pages from which it is taken.
func (s *Server) caseArchive(ctx context.Context, in *CasePath) (*rest.Reply[[]ArchivePart], error) {
	m, err := s.readMatter(ctx, in.Number)
	if err != nil {
		return nil, err
	}
	var list caseFile
	for _, segment := range m.kind.Segments { // in the order of the matter, whatever comes in first
		list = append(list, ArchivePart{Title: segment})
	}
	for _, part := range []func(context.Context, matter, *caseFile) error{s.ownPapers, s.offerPapers, s.letterPapers, s.kinPapers, s.contractPapers} {
		if err := part(ctx, m, &list); err != nil {
			return nil, err
		}
	}
	filled := []ArchivePart{}
	for _, p := range list {
		if len(p.Papers) > 0 {
			filled = append(filled, p)
		}
	}
	return rest.Answer(filled), nil
}

// ownPapers are the files of the case by the part of the stage bar in which they came, its notices and its application.
func (s *Server) ownPapers(ctx context.Context, m matter, list *caseFile) error {
	first := "申请"
	if len(m.kind.Segments) > 0 {
		first = m.kind.Segments[0]
	}
	list.add(first, ArchivePaper{Name: "申请表", What: "全部栏目和每次修改", At: m.kase.StartedAt, Link: casePage(m.kase.Number, "?tab=materials")})
	if err := s.papersOf(ctx, m, list, func(stage procedure.Stage) string {
		return cmp.Or(stage.Segment, first)
	}); err != nil {
		return err
	}
	notices, err := s.Reader.CaseNotices(ctx, m.kase.Number)
	for _, n := range notices {
		list.add("公告", ArchivePaper{Name: n.Title, What: cmp.Or(n.Signed, "本区") + "公布", At: n.From, Link: "/notices/" + url.PathEscape(n.ID),
			content: func(context.Context) ([]byte, error) { return []byte(n.Title + "\n\n" + n.Text + "\n"), nil }})
	}
	return err
}

// papersOf adds the files of one case. part names the part for what came in with an answer at a stage; the zero stage is the filing.
func (s *Server) papersOf(ctx context.Context, m matter, list *caseFile, part func(procedure.Stage) string) error {
	events, err := s.Reader.Events(ctx, m.kase.Number, 0, 0)
	if err != nil {
		return err
	}
	hidden, err := m.hidden()
	if err != nil {
		return err
	}
	for _, e := range events {
		if len(e.Files) == 0 || len(m.withheld(e, hidden)) > 0 {
			continue
		}
		files, err := s.attachments(ctx, e.Files)
		if err != nil {
			return err
		}
		var p procedure.Answered
		if e.Type == procedure.TaskAnswered {
			if err := json.Unmarshal(e.Data, &p); err != nil {
				return err
			}
		}
		stage, _ := m.kind.Stage(p.Stage)
		text, _ := e.Text()
		for _, f := range files {
			list.add(part(stage), ArchivePaper{Name: f.Name, What: text, At: e.At, Link: "/api/v1/attachments/" + url.PathEscape(f.ID), File: true, by: e.Actor,
				content: func(ctx context.Context) ([]byte, error) {
					r, err := s.Blobs.Open(ctx, f.SHA256)
					if err != nil {
						return nil, err
					}
					defer r.Close()
					return io.ReadAll(r)
				}})
		}
	}
	return nil
}

// offerPapers are the offers of suppliers, once they are opened and for whoever may read them.
func (s *Server) offerPapers(ctx context.Context, m matter, list *caseFile) error {
	if _, tenders := s.Intakes[m.kase.Kind].(procedure.Tenderer); !tenders {
		return nil
	}
	at := offersInput{CasePath: CasePath{Number: m.kase.Number}, Round: 1}
	for rounds := 1; at.Round <= rounds; at.Round++ {
		offers, err := s.caseOffers(ctx, &at)
		if err != nil {
			return err
		}
		rounds = offers.Body.Rounds
		for i, o := range offers.Body.Offers {
			list.add("响应文件", ArchivePaper{Name: o.Supplier + "的报价和说明", What: "核对码 " + o.Print, At: o.At, Link: casePage(m.kase.Number, "")})
			for j, f := range o.Files {
				link := fmt.Sprintf("/api/v1/cases/%s/offers/%d/files/%d?round=%d", url.PathEscape(m.kase.Number), i+1, j+1, at.Round)
				which := &offerFileInput{Offer: i + 1, File: j + 1}
				which.Number, which.Round = m.kase.Number, at.Round
				list.add("响应文件", ArchivePaper{Name: f.Name, What: o.Supplier + "递交", At: o.At, Link: link, File: true,
					content: func(ctx context.Context) ([]byte, error) {
						_, content, err := s.openOfferFile(ctx, which)
						return content, err
					}})
			}
		}
	}
	return nil
}

// letterPapers are the letters of suppliers that nobody has registered; those that are registered stand in cases of their own.
func (s *Server) letterPapers(ctx context.Context, m matter, list *caseFile) error {
	if _, tenders := s.Intakes[m.kase.Kind].(procedure.Tenderer); !tenders {
		return nil
	}
	letters, err := s.caseLetters(ctx, &CasePath{Number: m.kase.Number})
	if err != nil {
		return err
	}
	for _, l := range letters.Body {
		if l.Case == "" {
			list.add("供应商来函", ArchivePaper{Name: l.Title, What: l.Supplier + "来函，还没有登记", At: l.At, Link: casePage(m.kase.Number, "")})
		}
	}
	return nil
}

// kinPapers are the cases that were filed about this one, with their files.
func (s *Server) kinPapers(ctx context.Context, m matter, list *caseFile) error {
	family, err := s.Reader.Family(ctx, m.who.Scope, m.kase.Number)
	if err != nil || family == nil {
		return err
	}
	for _, c := range family.Children {
		title := c.KindName + " " + c.Number
		list.add(title, ArchivePaper{Name: c.KindName, What: cmp.Or(c.Result, "正在办理"), At: c.StartedAt, Link: casePage(c.Number, "")})
		of, err := s.readMatter(ctx, c.Number)
		if err != nil {
			return err
		}
		if err := s.papersOf(ctx, of, list, func(procedure.Stage) string { return title }); err != nil {
			return err
		}
	}
	return nil
}

// contractPapers is what was written down of the contract: what was accepted, paid and given back.
func (s *Server) contractPapers(ctx context.Context, m matter, list *caseFile) error {
	id, err := s.bookOf(ctx, m.kase.Number)
	if err != nil || id == "" {
		return err
	}
	h, err := s.contract(ctx, id)
	if err != nil {
		return err
	}
	for _, e := range h.book.Entries {
		if e.Work == nil { // records of service are many, and stand on the page of the contract
			list.add("合同台账", ArchivePaper{Name: e.What(), What: h.book.Line(e, func(code string) string { return h.units[code].Name }), At: e.At, Link: "/contracts/" + url.PathEscape(id)})
		}
	}
	return nil
}
