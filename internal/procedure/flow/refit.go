package flow

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow/internal/phrase"
)

// This file checks whether the stored form of a running case still fits when the case is moved to another version of
// its definition.

// Refit is the form of a running case as another version reads it. The server computes it, because the workflow knows
// only some of the values. It holds no private one.
type Refit struct {
	Refusal string `json:"refusal,omitempty"` // why the form does not fit
	Facts   Facts  `json:"facts"`
	// required or newly computed fields without a value, also those of later stages
	Missing []string `json:"missing,omitempty"`
	// Readers says who comes to read a private field. The case moves only if its order confirms them.
	Readers []string `json:"readers,omitempty"`
}

// Refit reads the stored form of a case of the old version under this version, for Migrate. If a stored value cannot be
// carried over, the result has only Refusal. who is the case's applicant.
func (p *Published) Refit(
	ctx context.Context, reads Reads, old *Published, raw []byte, who procedure.Filer, now time.Time,
) (Refit, error) {
	from, to := old.Definition, p.Definition
	var form map[string]json.RawMessage
	if err := json.Unmarshal(raw, &form); err != nil {
		return Refit{}, fmt.Errorf("the form of %s: %w", who.Case, err)
	}

	was, err := old.readAllFields(ctx, reads, form, who, now)
	if err != nil {
		return Refit{}, err
	}
	for _, f := range from.Form {
		if why := fieldRefusal(from, to, f, was.Get(f.Name), form[f.Name] != nil); why != "" {
			return Refit{Refusal: why}, nil
		}
	}

	filled := slices.ContainsFunc(from.formMembers(), func(f Field) bool {
		return from.InLane(f.At) && form[f.Name] != nil
	})
	if filled && !SameLanes(from, to) {
		return Refit{Refusal: ChangedLanes}, nil
	}
	if from.Classify(raw).Discreet != to.Classify(raw).Discreet {
		return Refit{Refusal: "新版修改了社区回避的条件"}, nil
	}

	is, err := p.readAllFields(ctx, reads, form, who, now)
	if err != nil {
		return Refit{}, err
	}
	host, err := reads.UnitNames(ctx, who.Actor.Unit)
	if err != nil {
		return Refit{}, err
	}

	fit := Refit{Facts: to.Facts(is, procedure.Holder{Unit: who.Actor.Unit, UnitName: host[0]})}
	fit.Readers = describeNewReaders(from, to)
	fit.Facts.Title = "" // the case keeps its title
	for _, f := range to.Form {
		switch v := is.Get(f.Name); {
		case form[f.Name] != nil && v.Is != was.Get(f.Name).Is, !f.acceptsStoredNumber(v, from.Field(f.Name), is):
			return Refit{Refusal: fieldChangedText(f)}, nil
		case v.Is == "" && f.needsValueAfter(from) && is.Hold(f.When) && !to.IsPerSet(f):
			fit.Missing = append(fit.Missing, f.Name)
		}
	}

	return fit, nil
}

// needsValueAfter reports whether f must have a value in a case that comes from the version old.
func (f Field) needsValueAfter(old *Definition) bool {
	isRequired := !f.Optional && f.Type != procedure.FieldYes
	return isRequired || f.isNewlyComputed(old.Field(f.Name))
}

// isNewlyComputed reports whether f is computed, and is new (old is nil) or has another formula or condition than old.
func (f Field) isNewlyComputed(old *Field) bool {
	return f.Computed != nil && (old == nil || !EqualJSON(old.Computed, f.Computed) || !EqualJSON(old.When, f.When))
}

// readAllFields returns the stored values of this version's fields, whichever stage asks for them, except
// fields whose conditions fail. It reads the form as if the case were past the last line, so that nothing is
// validated or computed anew.
func (p *Published) readAllFields(
	ctx context.Context, reads Reads, form map[string]json.RawMessage, who procedure.Filer, now time.Time,
) (Values, error) {
	own := map[string]json.RawMessage{}
	for _, f := range p.Definition.Form {
		if form[f.Name] != nil {
			own[f.Name] = form[f.Name]
		}
	}

	d := *p.Definition
	who.Stage = "(after the last line)"
	d.Order = append(slices.Clip(d.Order), Line{Name: who.Stage})

	r, err := FormIntake{
		reads,
		&Published{Definition: &d, Procedure: p.Procedure},
	}.ReadForm(ctx, MustMarshal(own), who, now)
	if err != nil {
		return nil, err
	}

	return r.Values, nil
}

func fieldChangedText(f Field) string {
	return "新版修改了字段「" + f.Title + "」的类型、选项或范围，已填内容无法沿用"
}

// otherBandsText says why the cases of the version from cannot be put into the bands of f, and what to do instead.
func otherBandsText(from, to *Definition, f Field) string {
	source := to.findUnusableSource(f, from)
	if source == "" {
		return "新版修改了「" + f.Title + "」的分档条件，在办件无法重新计算。请按原版本办理，或办结后按新版重新申请"
	}
	return "新版「" + f.Title + "」的分档需引用" + to.FieldDisplayName(source) + "，在办件缺少该字段或该字段保密。" +
		"请发布分档不引用该字段的版本，或办结后按新版重新申请"
}

// fieldRefusal returns why a field of the old version prevents the migration of a case, or "". For a private field the
// result does not depend on the value, so that a dry run reveals nothing about it.
func fieldRefusal(from, to *Definition, f Field, v Value, stored bool) string {
	next, private := to.Field(f.Name), len(f.Only) > 0
	switch {
	case next == nil && (private || v.Is != ""):
		return "新版删除了字段「" + f.Title + "」，已填内容将无法查看"
	case next == nil:
		return ""
	case !private && len(next.Only) > 0:
		return "新版将「" + f.Title + "」改为保密字段，但在办件未按保密方式保存"
	case private && (len(next.Only) == 0 || (next.Shared != "" && next.Shared != f.Shared)):
		return "按新版，保密字段「" + f.Title + "」的查看范围将扩大"
	case private && (strings.TrimSpace(from.Retained) == "") != (strings.TrimSpace(to.Retained) == ""):
		return "新版修改了保密字段的长期保存设置"
	case stored && !private && next.hasOtherBands(f):
		return otherBandsText(from, to, *next)
	case (stored || private) && !EqualJSON(f.comparablePart(), next.comparablePart()), private && f.isNarrowedBy(*next):
		return fieldChangedText(f)
	}

	for _, c := range f.Choices {
		if next.findChoice(c.Title) == nil &&
			(private || (Values{v}).Hold([]Test{{Of: f.Name, Is: []string{c.Title}}})) {
			return fieldChangedText(f)
		}
	}

	return ""
}

// isNarrowedBy reports whether the limits of next may refuse a value that f accepts.
func (f Field) isNarrowedBy(next Field) bool {
	return f.Limit() > next.Limit() || f.Least < next.Least || f.Within != next.Within
}

// describeNewReaders returns a sentence for each stage whose holders read private fields under the new version,
// and did not before.
func describeNewReaders(from, to *Definition) (all []string) {
	for _, l := range to.Lines() {
		old := from.Stage(l.Name)
		isSame := l.Ask != nil &&
			old != nil &&
			EqualJSON(old.Starters(), l.Ask.Starters()) &&
			EqualJSON(from.Seat(old.Who), to.Seat(l.Ask.Who))
		fields := slices.DeleteFunc(slices.Clone(to.Form), func(f Field) bool {
			was := from.Field(f.Name)
			return was == nil || !slices.Contains(f.Only, l.Name) || (isSame && slices.Contains(was.Only, l.Name))
		})
		if len(fields) > 0 {
			all = append(all,
				phrase.Join(l.Ask.Starters(), to.DescribeWho)+"在「"+l.Ask.Title+"」可查看保密的"+QuoteTitles(fields))
		}
	}
	return all
}

// comparablePart returns f with only the settings that must be equal in both versions of a migration. It clears the
// texts, and the limits, choices and readers, which are checked separately.
func (f Field) comparablePart() Field {
	f.Title = ""
	f.Help = ""
	f.Optional = false
	f.Choices = nil
	f.When = nil
	f.Only = nil
	f.Shared = ""
	f.Most = 0
	f.Least = 0
	f.Within = ""
	f.Ahead = nil
	f.Happened = ""
	return f
}

// acceptsStoredNumber reports whether the stored number v is within the bounds of f, the new version of old:
// the checker has explored only such numbers. It is true for a new or non-numeric field, and ignores an
// unchanged Within bound.
func (f Field) acceptsStoredNumber(v Value, old *Field, form Values) bool {
	n, err := strconv.ParseInt(v.Is, 10, 64)
	if old == nil || err != nil || !f.IsNumeric() {
		return true
	}
	bound, none := strconv.ParseInt(form.Get(f.Within).Is, 10, 64)
	return n <= f.Limit() && n >= f.Least && (none != nil || n <= bound || f.Within == old.Within)
}

// ChangedLanes is the reason to refuse another version that changes the fields of lanes which a case has reached.
const ChangedLanes = "本办件已到达同时办理、分单位办理或定期办理的步骤，新版修改了其中分别填写的字段，或增加了对这些字段的引用"

// SameLanes reports whether old and next have the same lane fields, and next reads no lane field that
// old does not read.
func SameLanes(old, next *Definition) bool {
	outlines := func(d *Definition) (all []Field) {
		for _, f := range d.Form {
			if d.InLane(f.At) {
				// The wording may change. The title is reused to compare in which lanes the field is filled in.
				f.Title, f.Help = d.DescribeSets(f.At)+d.unitsField(f.At), ""
				all = append(all, f)
			}
		}
		return all
	}
	was, is := old.UsedNames(), next.UsedNames()
	return EqualJSON(outlines(old), outlines(next)) && !slices.ContainsFunc(next.EmptyLaneValues(), func(v Value) bool {
		return slices.Contains(is, v.Name) && !slices.Contains(was, v.Name)
	})
}
