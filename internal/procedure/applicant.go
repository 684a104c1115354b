package procedure

import (
	"encoding/json"
	"time"
)

// FilesPersonally reports whether a case that a files belongs to the person, and not to their job role (post). That is
// so if the case is confined, which means visible to its participants only. It is also so if a files as Member, a role
// that unrelated posts of a unit share.
func (a Actor) FilesPersonally(confined bool) bool {
	return (confined || a.Role == Member) && a.IsStaff()
}

// ApplicantWord returns the Chinese word for the applicant in the event log, which differs for a person and a unit.
func (f Filing) ApplicantWord() string {
	if f.Initiator.FilesPersonally(f.Confined) {
		return "申请人"
	}
	return Applicant
}

// Filer is who applies, in which post, for which district.
type Filer struct {
	Actor    Actor
	District string // unit code
	// Rules are the district's rules for a new application, and the case's own for a correction; nil:
	// the embedded packs.
	Rules Rules
	// For an application that is being supplemented (补正): its case, and when it was filed. Its own case does not
	// count as a conflicting one, and its lead time counts from the filing day.
	Case  string
	Filed time.Time
	Stage string // the stage at which the application is supplemented
	// Applicant is who filed that case, if Actor is somebody else.
	Applicant Actor
	// Opened is when the case came to that stage; rounds that follow each other directly count as one. Zero: not known.
	Opened time.Time
	// Typed is set for an answer whose step happened on an earlier day: it is when the answer takes effect here.
	Typed time.Time
}

// File builds a Filing and pins the figures and local sources of the filer's rule pack in it, so that a change of law
// never changes a running case.
func (p Procedure) File(who Filer, facts any) (Filing, error) {
	pack, err := who.Load(p.Pack)
	if err != nil {
		return Filing{}, err
	}

	raw, err := json.Marshal(facts)
	if err != nil {
		return Filing{}, err
	}

	return Filing{
		Kind:       p.Kind,
		Version:    p.Version,
		District:   who.District,
		Initiator:  who.Actor,
		Pack:       pack.ID,
		PackDigest: pack.Digest(),
		Figures:    pack.Values(),
		Sources:    pack.Local,
		Facts:      raw,
	}, nil
}

// Applicant is the event log's placeholder for the unit that filed the case, where a clock waits for it. Readers are
// shown the unit's name.
const Applicant = "申请单位"
