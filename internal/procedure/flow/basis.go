package flow

import (
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/plaintext"
	"gongzhi/rules"
)

// Stages and periods cite a basis, which is the law or rule that they rest on. The author of a definition may leave
// most of these out, and this file fills in the default 本区设定 ("set by this district").

// withDefaultBases returns a copy of d in which each omitted basis is the district's own choice, or d
// itself if it omits none.
func (d *Definition) withDefaultBases() *Definition {
	if len(d.omittedBases()) == 0 {
		return d
	}
	out := d.Clone()
	for _, b := range out.omittedBases() {
		*b = procedure.Basis{Text: "本区设定", Tag: rules.Default}
	}
	return out
}

// omittedBases returns the empty bases of d that may get the default. A period that the law fixes must name its source.
func (d *Definition) omittedBases() (omitted []*procedure.Basis) {
	add := func(b *procedure.Basis, periods ...Period) {
		isFixed := slices.ContainsFunc(periods, func(p Period) bool { return p.Fixed })
		if plaintext.IsBlank(b.Text) && !isFixed {
			omitted = append(omitted, b)
		}
	}

	for i, clock := range d.Clocks {
		add(&d.Clocks[i].Basis, clock.Within...)
	}

	for _, l := range d.Lines() {
		switch {
		case l.Ask != nil:
			add(&l.Ask.Basis, l.Ask.Within...)
		case l.Every != nil:
			add(&l.Every.Basis, l.Every.Period)
		case l.Show != nil && l.Show.For != nil:
			add(&l.Show.Basis, *l.Show.For)
		case l.Wait != nil && l.Wait.For != nil:
			add(&l.Wait.Basis, *l.Wait.For)
		case l.Wait != nil:
			add(&l.Wait.Basis)
		}
	}

	return omitted
}
