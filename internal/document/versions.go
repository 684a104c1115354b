package document

import "time"

// TemplateVersion is one version of a district's template for a kind of document (文书模板). A version never changes.
type TemplateVersion struct {
	District string          `json:"-"`
	Kind     string          `json:"-"`
	Version  int             `json:"version"`
	Name     string          `json:"name" doc:"the name of the uploaded file; empty: the district went back to the built-in template"`
	By       string          `json:"by"`
	At       time.Time       `json:"at" doc:"the case time from which the version is in force"`
	Review   *TemplateReview `json:"review,omitempty" doc:"the review of the template; only in the answer to an upload"`
}

// TemplateReview is what the administrator must know of an uploaded template.
type TemplateReview struct {
	WordOnly []string `json:"word_only,omitempty" doc:"the parts of the template that a browser cannot show; with any, its documents are offered as Word files only"`
	Notes    []string `json:"notes,omitempty" doc:"the notes on what was removed or changed, and what will not work as it seems to"`
}

// Builtin reports whether the version stands for the built-in template, as the zero value does.
func (t TemplateVersion) Builtin() bool { return t.Name == "" }

// Versions are versions of a district's templates, oldest first.
type Versions []TemplateVersion

// InForce returns the version of a kind's template that was in force at a time, or the zero value. The
// zero time means now.
func (all Versions) InForce(kind string, at time.Time) (found TemplateVersion) {
	for _, t := range all {
		if t.Kind == kind && (at.IsZero() || t.At.Before(at)) {
			found = t
		}
	}
	return found
}

// ChangedSince reports whether a kind has another template now than it had at a time.
func (all Versions) ChangedSince(kind string, at time.Time) bool {
	then, now := all.InForce(kind, at), all.InForce(kind, time.Time{})
	return then.Version != now.Version && !(then.Builtin() && now.Builtin())
}
