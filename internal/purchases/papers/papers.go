// Package papers defines the printed documents (文书) of purchases and grants, such as the procurement documents, the
// evaluation report and the contract. They are filled from a purchases.Dossier, which holds the facts of the case,
// and from the contract's book, its record of acceptances and payments.
package papers

import (
	"cmp"
	"context"
	"embed"
	"fmt"
	"slices"
	"strings"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/document"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/contracts"
	"gongzhi/rules"
)

// The procedures that have documents.
const (
	purchaseKind  procedure.Kind = "purchase"
	challengeKind procedure.Kind = "purchase-challenge"
	callKind      procedure.Kind = "grant"
	projectKind   procedure.Kind = "grant-project"
)

// Source is what the documents are read from.
type Source struct {
	Hooks     map[procedure.Kind]purchases.Hooks
	Contracts contracts.Reader
	// Medium says where and when a notice that invites suppliers was published; empty: that is not recorded.
	Medium func(ctx context.Context, c document.Case, notice string) (string, calendar.Date, error)
	// Page returns the address of the public page of a case.
	Page func(number string) string
}

// Kinds returns the kinds of document in the order of a purchase.
func (s Source) Kinds() []document.Kind {
	return []document.Kind{
		s.defineSolicitation(),
		s.defineOpening(),
		s.defineScoreSheet(),
		s.defineScoreSummary(),
		s.defineReport(),
		s.defineAwardLetter(),
		s.defineReply(),
		s.defineContract(),
		s.defineAgreement(),
		s.defineAcceptance(),
	}
}

//go:embed templates
var templates embed.FS

// readTemplates concatenates the embedded files templates/<name>.txt. It panics if one is missing.
func readTemplates(names ...string) string {
	var all strings.Builder
	for _, name := range names {
		text, err := templates.ReadFile("templates/" + name + ".txt")
		if err != nil {
			panic(err) // the files are embedded
		}
		all.Write(text)
	}
	return all.String()
}

type unsentKey struct{}

// WithUnsent returns a context under which document lists hold only the drafts of u's stage, filled from its
// unsubmitted form.
func WithUnsent(ctx context.Context, u purchases.Unsent) context.Context {
	return context.WithValue(ctx, unsentKey{}, u)
}

// unsentIn returns what WithUnsent has put into the context, or the zero value.
func unsentIn(ctx context.Context) purchases.Unsent {
	u, _ := ctx.Value(unsentKey{}).(purchases.Unsent)
	return u
}

// caseFile is a case with its dossier.
type caseFile struct {
	document.Case
	purchases.Dossier
	page string // the address of its public page
}

// loadCaseFile returns c with its dossier and its public page's URL. The dossier includes the unsubmitted form
// set by WithUnsent.
func (s Source) loadCaseFile(ctx context.Context, c document.Case) (f caseFile, err error) {
	f.Case = c
	if s.Page != nil {
		f.page = s.Page(c.Number)
	}
	if dossier := s.Hooks[c.Kind].Dossier; dossier != nil {
		f.Dossier, err = dossier(ctx, c.Number, unsentIn(ctx))
	}
	return f, err
}

// actDocument is a document with the act that it records.
type actDocument[T any] struct {
	purchases.Act
	id, title string
	data      T
}

// newListFunc returns the document.Spec.List function of a kind of document. papers returns a case's documents; under
// WithUnsent only that stage's drafts are listed. While an open case has none, waits returns the title of a placeholder
// and what it waits for, or "" for no placeholder.
func newListFunc[T any](
	s Source,
	papers func(context.Context, caseFile) ([]actDocument[T], error),
	waits func(caseFile) (title, what string),
) func(context.Context, document.Case) ([]document.Document[T], error) {
	return func(ctx context.Context, c document.Case) (all []document.Document[T], err error) {
		f, err := s.loadCaseFile(ctx, c)
		if err != nil {
			return nil, err
		}
		found, err := papers(ctx, f)
		for _, p := range found {
			if stage := unsentIn(ctx).Stage; stage == "" || (p.Draft && p.Stage == stage) {
				all = append(all, p.toDocument())
			}
		}
		if title, what := waits(f); len(all) == 0 && what != "" && c.State.Open() {
			all = append(all, document.Document[T]{Title: title, WaitsFor: what})
		}
		return all, err
	}
}

// toDocument returns p's list entry, titled with round and draft or void status. Titles name nobody: a redacted
// archive keeps them.
func (p actDocument[T]) toDocument() document.Document[T] {
	var notes []string
	if p.Round > 1 {
		notes = append(notes, fmt.Sprintf("第 %d 次采购", p.Round))
	}
	if p.Draft {
		notes = append(notes, "草稿")
	}
	if p.Void != "" {
		notes = append(notes, "已作废")
	}
	if len(notes) > 0 {
		p.title += "（" + strings.Join(notes, "，") + "）"
	}

	return document.Document[T]{
		ID:    p.id,
		Title: p.title,
		At:    p.At,
		Draft: p.Draft,
		Data:  func(context.Context) (T, error) { return p.data, nil },
	}
}

// evaluationFields are the private fields of the forms that documents of the evaluation print.
var evaluationFields = []string{"bidders", "offers", "judges", "sheets"}

func canReadEvaluation(c document.Case) bool {
	return !slices.ContainsFunc(c.Hidden, func(field string) bool { return slices.Contains(evaluationFields, field) })
}

// checkReadsEvaluation refuses a user from whom the case's bidders, offers, judges or score sheets are hidden.
func checkReadsEvaluation(_ context.Context, c document.Case) error {
	if canReadEvaluation(c) {
		return nil
	}
	return procedure.Errorf(procedure.Forbidden, "document.private",
		"开标和评审文书仅限评审、定标岗位及督查、审计岗位查看。")
}

// takesOffers reports whether the case itself takes and evaluates offers: it is neither divided into
// lots, nor a renewal, nor entered from an agency's report.
func (f caseFile) takesOffers() bool { return !f.Divided && !f.Renewal && !f.Reported }

// Blanks stand for facts that the case lacks, and are filled by hand.
const (
	blank    = "＿＿＿＿＿＿＿＿"
	blankDay = "＿＿＿＿年＿＿月＿＿日"
)

// orBlank returns the trimmed text or, if it is empty, a line of underscores to fill in by hand.
func orBlank(text string) string { return cmp.Or(strings.TrimSpace(text), blank) }

// formatDay formats a date in Chinese, and the zero date as blanks to fill in by hand.
func formatDay(d calendar.Date) string {
	if d.IsZero() {
		return blankDay
	}
	return fmt.Sprintf("%d年%d月%d日", d.Year, d.Month, d.Day)
}

func formatDayOf(t time.Time) string {
	if t.IsZero() {
		return blankDay
	}
	return formatDay(calendar.DateOf(t))
}

// yuan formats an amount in fen as yuan, without the unit. It returns "" for 0, which means that the amount is unknown.
func yuan(fen int64) string {
	if fen == 0 {
		return ""
	}
	return rules.Yuan(fen)
}

// formatSum formats an amount in figures and in Chinese capital numerals, and 0 or an invalid amount as blanks.
func formatSum(fen int64) string {
	if rules.CheckMoney("", fen) != nil {
		return blank + "元（大写：" + blank + "）"
	}
	return rules.Yuan(fen) + " 元（大写：" + rules.CapitalYuan(fen) + "）"
}

func nonBlankLines(text string) (all []string) {
	for line := range strings.Lines(text) {
		if line = strings.TrimSpace(line); line != "" {
			all = append(all, line)
		}
	}
	return all
}

// formatISODay formats a YYYY-MM-DD date as formatDay does. An invalid date gives blanks to fill in by hand.
func formatISODay(iso string) string {
	d, _ := calendar.ParseDate(iso)
	return formatDay(d)
}
