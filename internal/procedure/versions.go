package procedure

import (
	"bytes"
	"encoding/json"
	"fmt"
	"slices"
)

// A case keeps the steps under which it was filed, and a new case gets today's. A procedure declares today's steps. Its
// versions.go lists how each earlier version differs from them, and all other code checks for those differences by
// name.

// VersionField is the field of a form that holds the version of its case's steps. The schema's default writes today's
// version into a new application, and the layout hides the field with WidgetHidden. A stored form without it has
// version 1.
const VersionField = "version"

// StepsVersion is the value of VersionField. Zero means 1. Only a versions.go may compare it or write one as a number.
type StepsVersion int

// Difference names one way in which an earlier version differs from today's steps.
type Difference string

// Differences are the ways in which a version differs from today's steps. Today's version has none.
type Differences []Difference

// Has reports whether the version has the difference d.
func (all Differences) Has(d Difference) bool { return slices.Contains(all, d) }

// Lacks reports whether the version lacks a stage, which a later version has added.
func (all Differences) Lacks(s Stage) bool { return all.Has(s.AbsentIn) }

// Versions lists the earlier versions of a procedure, from version 1 on. Each entry says how its version differs from
// the next one. To release new steps, append an entry with what the steps until now have and the new ones lack.
type Versions []Differences

// Latest returns today's version.
func (v Versions) Latest() StepsVersion { return StepsVersion(len(v) + 1) }

// Of returns how a version differs from today's steps: its own differences, and those of all later versions.
func (v Versions) Of(version StepsVersion) Differences {
	return slices.Concat(v[v.indexOf(version):]...)
}

// indexOf returns the place of a version among all versions, from 0.
func (v Versions) indexOf(version StepsVersion) int { return int(min(max(version, 1), v.Latest())) - 1 }

// versioned holds the declaration of every version of a procedure's steps. They are shared, and must not be changed.
type versioned struct {
	list     Versions
	declared []Procedure // the declarations, from version 1 on
}

// WithVersions gives today's declaration p its earlier versions. declare changes a copy of p into the version whose
// Differences the copy has; it is nil if the versions differ only in stages that have AbsentIn. The form's schema
// must have VersionField with only a title, and gets the rest here.
//
// The result is today's version. ForFiling gives a case's own.
func (p Procedure) WithVersions(list Versions, declare func(*Procedure)) Procedure {
	const described = `"type": "integer", "minimum": 1, "maximum": %[1]d, "default": %[1]d, ` +
		`"description": "无需填写，新办件均按现行的第 %[1]d 版办理。填写其他版本的，不予受理", `
	field := `"` + VersionField + `": {`

	p.Schema = bytes.Replace(p.Schema, []byte(field), fmt.Appendf([]byte(field), described, list.Latest()), 1)
	p.Fixed = append(slices.Clip(p.Fixed), VersionField)
	p.versions = &versioned{list: list}
	for version := StepsVersion(1); version <= list.Latest(); version++ {
		declared := p
		declared.Differences = list.Of(version)
		declared.Stages = slices.Clone(p.Stages)
		if declare != nil && len(declared.Differences) > 0 {
			declare(&declared)
		}
		declared.bypassAbsentStages()
		p.versions.declared = append(p.versions.declared, declared)
	}

	return p.InVersion(list.Latest())
}

// Versions returns the procedure's earlier versions. It is empty if its steps have never changed.
func (p Procedure) Versions() Versions {
	if p.versions == nil {
		return nil
	}
	return p.versions.list
}

// InVersion returns the procedure as a version declares it.
func (p Procedure) InVersion(version StepsVersion) Procedure {
	if p.versions == nil {
		return p
	}
	return p.versions.declared[p.versions.list.indexOf(version)]
}

// ForFiling returns the procedure with the steps of a stored filing.
func (p Procedure) ForFiling(f Filing) Procedure { return p.InVersion(f.StepsVersion()) }

// EditStage changes the declaration of a stage if the version has the difference d. It is for the function that
// declares an earlier version.
func (p *Procedure) EditStage(d Difference, stage Stage, edit func(*Stage)) {
	if !p.Differences.Has(d) {
		return
	}
	s := &p.Stages[slices.IndexFunc(p.Stages, func(s Stage) bool { return s.Name == stage.Name })]
	s.Options = slices.Clone(s.Options)
	edit(s)
}

// StepsVersion returns the version that the filing's facts name, or zero.
func (f Filing) StepsVersion() StepsVersion {
	var facts struct {
		Version StepsVersion `json:"version"`
	}
	_ = json.Unmarshal(f.Facts, &facts) // facts that cannot be read name none
	return facts.Version
}

// RequireTodaysVersion refuses a new application whose form names another version than today's. A program that
// names the version thus fails when the steps change.
func (p Procedure) RequireTodaysVersion(form json.RawMessage) error {
	var named struct{ Version *StepsVersion }
	if len(p.Versions()) == 0 || json.Unmarshal(form, &named) != nil || named.Version == nil { // the intake refuses it
		return nil
	}

	latest := p.Versions().Latest()
	if *named.Version == latest {
		return nil
	}
	no := Invalidf("form.version", "「%s」的现行步骤为第 %d 版，不能按第 %d 版发起。请去掉 version，或填写 %[2]d。",
		p.Name, latest, *named.Version)
	no.Fields = []FieldError{{Path: "form." + VersionField, Code: no.Code, Message: no.Message}}
	return no
}
