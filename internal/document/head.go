package document

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// Head holds the placeholders that every kind of document has: the case number, the date, the issuing body, the
// official document number and the signer. The tag doc is a placeholder's name in templates, and the tag help
// explains it to the administrator.
type Head struct {
	Number string    `doc:"办件编号" help:"办件的编号"`
	Day    time.Time `doc:"成文日期" help:"文书所载事项的完成日期，而非打印日期"`
	Issuer string    `doc:"发文机关" help:"出具文书的单位"`
	Serial string    `doc:"发文字号,word" help:"如“望潮街道〔2026〕3号”，每份文书单独编号，重印不变。如需使用本单位代字，格式如 {{发文字号：望办函}}"`
	Signer string    `doc:"签发人" help:"办结该事项的工作人员；无则为空"`
}

// Signed is implemented by the data of a document that names the body which issues it.
type Signed interface {
	IssuerName() string
}

// SetIssuer sets h.Issuer and h.Signer for a document with data, from the events of its case up to h.Day. The
// signer is the last member of the issuing body's staff who filed or answered, if any. That body is the unit
// that has acted last, unless data names it.
func (h *Head) SetIssuer(data any, events []procedure.Event, units record.Tree) {
	if signed, ok := data.(Signed); ok {
		h.Issuer = strings.Join(strings.Fields(signed.IssuerName()), "、")
	}
	for _, e := range slices.Backward(procedure.Restate(events)) {
		if !isActOfStaff(e) || timeOfAct(e).After(h.Day) {
			continue
		}
		if h.Issuer == "" {
			h.Issuer = units[unitOfAct(events, e)].NameAt(h.Day)
		}
		if strings.HasPrefix(h.Issuer, units[e.Actor.Unit].NameAt(h.Day)) {
			h.Signer = e.Actor.Name
			return
		}
	}
}

// unitOfAct returns the unit whose act an event is. A task that was handed on remains that of its post's unit.
func unitOfAct(events []procedure.Event, e procedure.Event) string {
	var answered procedure.Answered
	if json.Unmarshal(e.Data, &answered) != nil {
		return e.Actor.Unit
	}
	return cmp.Or(procedure.OwningUnit(events, answered.Task), e.Actor.Unit)
}

// timeOfAct returns when the act of an event happened, which for an answer may be before it was entered.
func timeOfAct(e procedure.Event) time.Time {
	var answered procedure.Answered
	if json.Unmarshal(e.Data, &answered) == nil && answered.Happened != nil {
		return answered.Happened.Time()
	}
	return e.At
}

func isActOfStaff(e procedure.Event) bool {
	outsiders := []procedure.Role{procedure.Resident, procedure.Supplier, procedure.Service, procedure.PurchaseAgent}
	acted := e.Type == procedure.CaseStarted || e.Type == procedure.TaskAnswered
	return acted && !e.Actor.IsSystem() && e.Actor.Unit != "" && !slices.Contains(outsiders, e.Actor.Role)
}

// Identity identifies a document among those of all cases.
type Identity struct {
	Case, Kind, ID string
}

// Series is a sequence of document numbers (发文字号). Mark is the short name of the issuing body (发文机关代字).
type Series struct {
	District, Mark string
	Year           int
}

// Format returns the n-th number of the series as GB/T 9704-2012, 7.2.5 writes it. For 0 it leaves a
// gap, as on a draft.
func (s Series) Format(n int64) string {
	if n == 0 {
		return fmt.Sprintf("%s〔%d〕　号", s.Mark, s.Year)
	}
	return fmt.Sprintf("%s〔%d〕%d号", s.Mark, s.Year, n)
}

// DefaultMark returns the mark of a template that names none: the first issuer's name without its ending, such as
// 望潮街道. An abbreviation might be the one under which the office numbers its other documents.
func DefaultMark(issuer string) string {
	first, _, _ := strings.Cut(issuer, "、")
	return strings.TrimSuffix(strings.TrimSuffix(first, "办事处"), "居民委员会")
}
