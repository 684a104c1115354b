package flowtest

import (
	"cmp"
	"embed"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/library"
	"gongzhi/internal/procedure/flow/yamlfile"
)

// TemplateOfFormat10 returns a fresh copy of a template as format 10 has it.
func TemplateOfFormat10(name string) *flow.Definition {
	return cmp.Or(library.Edition10.Template(name), library.Template(name))
}

// TemplateOfFormat9 returns a fresh copy of a template as format 9 has it.
func TemplateOfFormat9(name string) *flow.Definition {
	return cmp.Or(library.Edition9.Template(name), TemplateOfFormat10(name))
}

//go:embed testdata/former
var formerCopies embed.FS

// StoredCopy returns a district's copy of a template that is older than format 9. The relief has format 2, and the
// resolution has the former wording.
func StoredCopy(t *testing.T, name string) *flow.Definition {
	t.Helper()
	file, err := formerCopies.ReadFile("testdata/former/" + name + ".yaml")
	require.NoError(t, err)
	d, err := yamlfile.Read(file)
	require.NoError(t, err)

	d.Template = name
	return d
}

// Undeclared returns d as an earlier format has it: without meanings, waivers and declared payments.
func Undeclared(d *flow.Definition) *flow.Definition {
	d = d.Expand()
	d.Appeal = ""
	for _, l := range d.Lines() {
		l.Nonbinding, l.Unapproved = "", ""
		if l.Show != nil && l.NamesDecider() {
			l.Show.Signed = ""
		}
		if l.Issue != nil && l.NamesDecider() {
			l.Issue = &flow.Issue{Title: l.Issue.Title, Text: "特此告知。", Signed: "{case.host}"}
		}
		if l.Ask != nil {
			l.Ask.Payment = nil
		}
		for i := range d.MeaningsOf(*l) {
			l.Ask.Answers[i].Means, l.Ask.Answers[i].Overrules = "", false
		}
	}

	return d
}

// WithoutMoney removes what d declares about money, which no copy had before format 9.
func WithoutMoney(d *flow.Definition) *flow.Definition {
	for _, l := range d.Lines() {
		if l.Ask != nil {
			l.Ask.Payment, l.Ask.Advises = nil, false
		}
	}
	return d
}
