package tenders

import (
	"context"
	"fmt"
	"net/url"
	"slices"
	"strings"

	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/committee"
	"gongzhi/rules"
	"gongzhi/rules/identity"
)

// expertPage is what a member's page shows. It never has another member's name or marks.
type expertPage struct {
	Show   string // enter, declare, score or recused; empty shows only the error
	Error  string
	Saved  bool
	Path   string
	Secret string // the link's secret, until the member has declared
	Title  string
	Buyer  string
	Name   string
	Notice string // the public page with the documents
	Asked  string
	Signs  []purchases.Sign
	Scores bool // false: the lowest price wins, and the member only reads
	Scored int  // bidders that have a sheet

	Ceiling string // the ceiling in yuan; empty: there is none
	Bidders []expertBidder
	next    string // the page to go to instead
}

type expertBidder struct {
	Label     string
	Online    bool
	Project   string
	Price     string
	Finals    []string // what it answered in each opened round of final prices
	Lines     []string
	Statement string
	Files     []expertFile
	Cells     []expertCell
	Total     string // the total of the saved marks
}

type expertFile struct{ Name, URL string }

type expertCell struct {
	purchases.Criterion
	Field, Value, Wrong string
}

func markFieldName(c committee.Cell) string { return fmt.Sprintf("m%d_%d", c.Bidder, c.Criterion) }

func newExpertPage(show string, v expertVisit) expertPage {
	page := expertPage{
		Show:  show,
		Path:  v.scoringPagePath(),
		Title: v.meeting.tender.Title,
		Buyer: v.meeting.kase.UnitName,
		Name:  v.member.Name,
	}
	for _, b := range v.member.Link.Bidders {
		page.Bidders = append(page.Bidders, expertBidder{Label: b.Label})
	}
	return page
}

// declarationPage builds the page on which a committee member declares any ties to the bidders. secret is that of
// the member's link.
func declarationPage(v expertVisit, secret string) expertPage {
	page := newExpertPage("declare", v)
	page.Secret = secret
	return page
}

// scoringPage builds a member's page with the offers, the signs of collusion and the saved marks. If typed is not nil,
// the page shows the marks that it returns instead, with the error messages in wrong.
func (s *Service) scoringPage(
	ctx context.Context, v expertVisit, typed func(committee.Cell) string, wrong map[committee.Cell]string,
) (expertPage, error) {
	page, link := newExpertPage("score", v), v.member.Link
	page.Notice, page.Asked = SuppliersPath+"/cg/"+url.PathEscape(v.meeting.Case), v.member.Asked
	page.Scores, page.Scored = len(link.Criteria) > 0, len(v.member.Sheets)
	offers, err := s.meetingOffers(ctx, v.meeting)
	if err != nil {
		return expertPage{}, err
	}

	tender := v.meeting.tender
	finals, err := s.BuyerFinals(ctx, tender, RoundOf(v.meeting.Case, tender, v.meeting.Round))
	if err != nil {
		return expertPage{}, err
	}

	if tender.Ceiling != 0 {
		page.Ceiling = rules.Yuan(tender.Ceiling)
	}

	for i, b := range link.Bidders {
		row := &page.Bidders[i]
		row.Finals = describeFinalPrices(finals, identity.Firm{Name: b.Name, Code: b.Code})
		if o, online := findOffer(offers, b.Name, b.Code); online {
			row.setOffer(o, fmt.Sprintf("%s/files/%d", v.scoringPagePath(), i+1))
		}

		var saved []string
		at := slices.IndexFunc(v.member.Sheets, func(s purchases.ScoreSheet) bool { return s.Bidder == b.Label })
		if at >= 0 {
			saved, row.Total = strings.Fields(v.member.Sheets[at].Marks), v.member.Sheets[at].Total
		}

		for j, criterion := range link.Criteria {
			at := committee.Cell{Bidder: i, Criterion: j}
			cell := expertCell{Criterion: criterion, Field: markFieldName(at), Wrong: wrong[at]}
			if typed != nil {
				cell.Value = typed(at)
			} else if len(saved) == len(link.Criteria) {
				cell.Value = saved[j]
			}
			row.Cells = append(row.Cells, cell)
		}
	}

	page.Signs, err = s.findSignsFromStoredForm(ctx, v.meeting)
	return page, err
}

// describeFinalPrices returns a line for each of a bidder's final prices. A sealed round has none.
func describeFinalPrices(rounds []FinalPriceRound, bidder identity.Firm) (lines []string) {
	for _, r := range rounds {
		firms := make([]identity.Firm, len(r.Prices))
		for i, e := range r.Prices {
			firms[i] = identity.Firm{Name: e.Supplier, Code: e.Code}
		}
		at := bidder.Find(firms)
		if len(at) != 1 {
			continue
		}
		answer := "未在网上提交"
		if e := r.Prices[at[0]]; e.How == "left" {
			answer = "已退出"
		} else if e.Fen > 0 {
			answer = rules.Yuan(e.Fen) + " 元"
		}
		lines = append(lines, fmt.Sprintf("第 %d 轮最后报价：%s", r.Round, answer))
	}
	return lines
}

// setOffer copies an online offer into the bidder's row. files is the path under which its files are served.
func (b *expertBidder) setOffer(o RoundOffer, files string) {
	b.Online = true
	b.Project = o.Project
	b.Price = rules.Yuan(o.Price)
	b.Statement = o.Statement
	for _, l := range o.Lines {
		b.Lines = append(b.Lines, l.Name+" "+rules.Yuan(l.Fen)+" 元")
	}
	for i, f := range o.Files {
		b.Files = append(b.Files, expertFile{Name: f.Name, URL: fmt.Sprintf("%s/%d", files, i+1)})
	}
}

// findSignsFromStoredForm computes the signs of collusion among the bidders on the case's stored form.
func (s *Service) findSignsFromStoredForm(ctx context.Context, m meeting) ([]purchases.Sign, error) {
	form, err := s.Reader.CaseForm(ctx, m.Case)
	if err != nil {
		return nil, err
	}
	standings, err := m.hooks.Standings(ctx, m.Case, form, s.Clock.Now())
	if err != nil {
		return nil, err
	}
	return s.findCollusionSigns(ctx, m, standings)
}
