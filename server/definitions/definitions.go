package definitions

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"gongzhi/internal/access"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/checker"
	"gongzhi/internal/procedure/flow/library"
	"gongzhi/internal/procedure/flow/yamlfile"
	"gongzhi/internal/record"
	"gongzhi/server/rest"
)

// Definitions stores the procedures that districts define as data (事项定义).
type Definitions interface {
	Definitions(ctx context.Context, district string) ([]record.Definition, error)
	DefinitionVersions(ctx context.Context, kind procedure.Kind) ([]record.DefinitionVersion, error)
	// SaveDefinition returns definition.stale if the revision differs from the stored one.
	SaveDefinition(
		ctx context.Context, d record.Definition, published *record.DefinitionVersion, entry record.AuditEntry,
	) error
	// Published returns a published version, or nil if there is none.
	Published(ctx context.Context, kind procedure.Kind, version int) (*flow.Published, error)
	// ApplyStaffing creates the posts that the copy of a template needs.
	ApplyStaffing(ctx context.Context, c record.Staffing) error
	Connections(ctx context.Context, district string) ([]record.Connection, error)
	ProposedDefinitions(ctx context.Context) ([]record.ProposedDefinition, error)

	UnfinishedMigrations(ctx context.Context) ([]record.Migration, error)
	RunningCases(ctx context.Context, kind procedure.Kind) ([]record.Case, error)
	RunningOnVersions(ctx context.Context, kind procedure.Kind, versions []int) ([]string, error)
	CasesEndedSince(ctx context.Context, kind procedure.Kind, since time.Time) ([]record.Case, error)
	CountImportedRows(ctx context.Context, kind procedure.Kind) (int, error)
	// Migration returns the latest order, or the zero value. SaveMigration returns definition.stale
	// like SaveDefinition.
	Migration(ctx context.Context, kind procedure.Kind) (record.Migration, error)
	SaveMigration(ctx context.Context, m record.Migration, entry record.AuditEntry) error
	ExtendPrivateFields(ctx context.Context, c record.Case, version int) error
}

// DefinitionRow is a procedure of the district in a list.
type DefinitionRow struct {
	Kind     procedure.Kind `json:"kind"`
	Name     string         `json:"name"`
	Summary  string         `json:"summary"`
	Template string         `json:"template,omitempty"`
	Public   bool           `json:"public,omitempty"`
	Version  int            `json:"version" doc:"the version in force; 0: none yet"`
	Drafted  bool           `json:"drafted" doc:"whether the definition has changes that are not published"`
	Proposer string         `json:"proposer,omitempty" doc:"the name of the proposer, while the draft waits for a second person"`
	Retired  bool           `json:"retired,omitempty"`
	Street   string         `json:"street,omitempty" doc:"the name of the street, if the definition is a street's own"`

	Doubts []flow.Flaw `json:"doubts,omitempty" doc:"the warnings about the paths of the version in force, such as a payment before its approval; only if asked for"`

	Outdated []string `json:"outdated,omitempty" doc:"advice on each change of the template that the version in force, or else the draft, lacks; in a list only together with doubts"`
}

// TemplateRow is a built-in template of a procedure, in the variant that the caller would copy.
type TemplateRow struct {
	Template string   `json:"template"`
	Name     string   `json:"name"`
	Summary  string   `json:"summary"`
	Stages   []string `json:"stages"`
	Note     string   `json:"note,omitempty" doc:"the reason why the caller gets the variant that a street runs alone"`
}

// DefinitionList is a district's definitions and the templates that it can copy.
type DefinitionList struct {
	Items     []DefinitionRow `json:"items"`
	Templates []TemplateRow   `json:"templates"`
	Posts     []PostLevel     `json:"posts" doc:"the posts that a stage can have"`
	Units     []NamedUnitRow  `json:"units" doc:"the units that a stage can name"`
	MayEdit   bool            `json:"may_edit"`
	Street    string          `json:"street,omitempty" doc:"the code of the street to whose own procedures the caller is limited"`

	Connections []flow.Connection `json:"connections" doc:"the connections that a step can call or wait for"`
}

// PostLevel is a role with the level of the units that have it.
type PostLevel struct {
	Role  procedure.Role  `json:"role"`
	Name  string          `json:"name"`
	Level procedure.Level `json:"level"`
}

// DefinitionView is a definition with its versions.
type DefinitionView struct {
	DefinitionRow
	Revision   int64             `json:"revision" doc:"the revision to be sent with every change"`
	Definition flow.Definition   `json:"definition" doc:"the draft, or else the version in force"`
	Declined   string            `json:"declined,omitempty" doc:"the reason why the second person has sent the draft back"`
	Oversize   string            `json:"oversize,omitempty" doc:"the reason why the draft is too large to be published"`
	Versions   []VersionView     `json:"versions" doc:"the published versions, newest first"`
	MayEdit    bool              `json:"may_edit"`
	MayConfirm bool              `json:"may_confirm"`
	Second     bool              `json:"second" doc:"whether publishing needs a second person here"`
	Starts     []flow.Occurrence `json:"starts,omitempty" doc:"the next dates on which the version in force files cases"`

	OldStandards []int `json:"old_standards,omitempty" doc:"the versions whose benefit has other figures than the one in force"`
}

// VersionView is a published version with its changes.
type VersionView struct {
	record.DefinitionVersion
	Changes []flow.Difference `json:"changes"`
}

// NewDefinition is a request to create a definition from a template or from the text of a file.
type NewDefinition struct {
	Template string `json:"template,omitempty" maxLength:"40"`
	File     string `json:"file,omitempty" maxLength:"120000" text:"file"`
	Bytes    []byte `json:"bytes,omitempty" doc:"the file as it was saved, in UTF-8, UTF-16 or GBK; sent instead of file"`
}

// DefinitionDraft is a request to save a draft, given as a definition or as the text of a file.
type DefinitionDraft struct {
	Revision   int64            `json:"revision"`
	Definition *flow.Definition `json:"definition,omitempty"`
	File       string           `json:"file,omitempty" maxLength:"120000" text:"file"`
	Bytes      []byte           `json:"bytes,omitempty" doc:"the file as it was saved, in UTF-8, UTF-16 or GBK; sent instead of file"`
}

type definitionListInput struct {
	Doubts bool `query:"doubts" doc:"whether to check the paths of the versions in force; the first request may take seconds"`
}

type definitionFileInput struct {
	rest.KindPath
	Version int `query:"version" minimum:"0" doc:"the version of the definition; by default the draft, or else the version in force"`
}

var errNoDefinition = procedure.Errorf(procedure.NotFound, "definition.not_found", "本区未找到该事项。")

// loadedDefinition is a stored definition with its current text: the draft, or else the version in force.
type loadedDefinition struct {
	record.Definition
	text    *flow.Definition
	inForce *flow.Definition // the version in force; nil if none is published
	// street is the one to whose own definitions the caller is limited, or nil.
	street *flow.NamedUnit
}

// loadDefinitions returns all definitions of the caller's district.
func (s *Service) loadDefinitions(ctx context.Context) ([]loadedDefinition, error) {
	stored, err := s.Definitions.Definitions(ctx, access.From(ctx).District)
	if err != nil {
		return nil, err
	}

	all := make([]loadedDefinition, len(stored))
	for i, d := range stored {
		all[i].Definition = d
		if d.Version > 0 {
			p, err := s.Definitions.Published(ctx, d.Kind, d.Version)
			if err != nil {
				return nil, err
			}
			all[i].text, all[i].inForce = p.Source, p.Source
		}
		if d.Draft != nil {
			if all[i].text, err = decodeDefinition(d.Draft); err != nil {
				return nil, err
			}
		}
	}

	return all, nil
}

func decodeDefinition(text []byte) (*flow.Definition, error) {
	var d flow.Definition
	if err := json.Unmarshal(text, &d); err != nil {
		return nil, fmt.Errorf("a stored definition: %w", err)
	}
	return &d, nil
}

func (s *Service) loadDefinition(ctx context.Context, kind string) (loadedDefinition, error) {
	all, err := s.loadAdministered(ctx)
	i := slices.IndexFunc(all, func(d loadedDefinition) bool { return string(d.Kind) == kind })
	if i < 0 {
		return loadedDefinition{}, cmp.Or[error](err, errNoDefinition)
	}
	return all[i], nil
}

// loadDefinitionAtRevision loads a definition, and refuses if it has changed since the client read that revision.
func (s *Service) loadDefinitionAtRevision(ctx context.Context, kind string, revision int64) (loadedDefinition, error) {
	d, err := s.loadDefinition(ctx, kind)
	if err == nil && d.Revision != revision {
		err = record.StaleDefinition()
	}
	return d, err
}

func (d loadedDefinition) toListRow() DefinitionRow {
	return DefinitionRow{
		Kind:     d.Kind,
		Name:     d.text.Name,
		Summary:  d.text.Summary,
		Template: d.text.Template,
		Version:  d.Version,
		Public:   cmp.Or(d.inForce, d.text).Public,
		Drafted:  d.Draft != nil,
		Proposer: d.ProposerName,
		Retired:  d.Retired,
		Street:   cmp.Or(d.text.Street, &flow.NamedUnit{}).Name,
	}
}

// outdated returns what d lacks of its template's later changes. Cases follow the version in force, so a draft that has
// made up for them counts only once it is published.
func (d loadedDefinition) outdated() []string {
	if d.Retired {
		return nil
	}
	return checker.Outdated(cmp.Or(d.inForce, d.text))
}

func (d loadedDefinition) auditEntry(what string) record.AuditEntry {
	return record.AuditEntry{Kind: record.AuditDefinition, What: what, Thing: string(d.Kind), Name: d.text.Name}
}

func (s *Service) listDefinitions(ctx context.Context, in *definitionListInput) (*rest.Reply[DefinitionList], error) {
	all, err := s.loadAdministered(ctx)
	if err != nil {
		return nil, err
	}

	list := DefinitionList{
		MayEdit: access.From(ctx).Has(procedure.Admin),
		Street:  access.From(ctx).AdministeredStreet(),
	}

	for _, d := range all {
		row := d.toListRow()
		if in.Doubts && d.inForce != nil && !d.Retired {
			if row.Doubts, err = s.checks.findDoubts(ctx, d.inForce); err != nil {
				return nil, err
			}
		}
		if in.Doubts {
			row.Outdated = d.outdated()
		}
		list.Items = append(list.Items, row)
	}

	if list.Templates, err = s.listTemplates(ctx); err != nil {
		return nil, err
	}

	for _, r := range procedure.Roles() {
		if !slices.Contains(procedure.SeparatedRoles(), r) {
			list.Posts = append(list.Posts, PostLevel{Role: r, Name: r.Title(), Level: r.Level()})
		}
	}

	err = s.addDistrictChoices(ctx, &list)
	return rest.Answer(list), err
}

func (s *Service) getDefinition(ctx context.Context, in *rest.KindPath) (*rest.Reply[DefinitionView], error) {
	d, err := s.loadDefinition(ctx, in.Kind)
	if err != nil {
		return nil, err
	}

	who := access.From(ctx)
	view := DefinitionView{
		DefinitionRow: d.toListRow(),
		Revision:      d.Revision,
		Definition:    *d.text.WithLettersDeclared(),
		Declined:      d.Declined,
		Oversize:      d.text.CheckSize(),
		MayEdit:       who.Has(procedure.Admin),
		MayConfirm:    d.checkConfirmer(who) == nil,
	}
	view.Outdated = d.outdated()
	if view.Second, err = s.Access.DutiesSeparated(ctx, who.Area); err != nil {
		return nil, err
	}

	if !d.Retired {
		if view.Starts, err = s.nextStarts(ctx, d.inForce); err != nil {
			return nil, err
		}
	}

	versions, err := s.Definitions.DefinitionVersions(ctx, d.Kind)
	if err != nil {
		return nil, err
	}
	if view.OldStandards, err = s.listOldStandards(ctx, d.Kind, d.Version); err != nil {
		return nil, err
	}

	var before *flow.Definition
	for _, v := range versions {
		text, err := decodeDefinition(v.Text)
		if err != nil {
			return nil, err
		}
		view.Versions = slices.Insert(view.Versions, 0, VersionView{v, s.diffDefinitions(before, text)})
		before = text
	}

	return rest.Answer(view), nil
}

// diffDefinitions returns the changes from before to text. If before is nil it compares with text's template, or
// returns nil if none.
func (s *Service) diffDefinitions(before, text *flow.Definition) []flow.Difference {
	if before == nil {
		before = library.Origin(text)
	}
	if before == nil {
		return nil
	}
	old, next := *before, *text // a published text is shared
	next.Children = map[procedure.Kind]procedure.Procedure{}
	for _, p := range s.Cases.Catalog() {
		next.Children[p.Kind] = p
	}
	old.Children = next.Children
	return flow.Differences(&old, &next)
}

// saveDefinition stores a definition, with v as a newly published version unless v is nil, and returns
// the updated view.
func (s *Service) saveDefinition(
	ctx context.Context, d loadedDefinition, v *record.DefinitionVersion, entry record.AuditEntry,
) (*rest.Reply[DefinitionView], error) {
	if err := s.Definitions.SaveDefinition(ctx, d.Definition, v, entry); err != nil {
		return nil, err
	}
	return s.getDefinition(ctx, &rest.KindPath{Kind: string(d.Kind)})
}

// maxDefinitions limits a district's definitions, because every process holds all of them in memory.
const maxDefinitions = 200

// createDefinition stores a new draft from a template or a file. For a template it also creates the custom posts that
// the district lacks.
func (s *Service) createDefinition(
	ctx context.Context, in *rest.Body[NewDefinition],
) (*rest.Reply[DefinitionView], error) {
	district := access.From(ctx).District
	if district == "" {
		return nil, procedure.Conflictf("definition.no_district", "事项由各区分别管理，请联系相应区的系统管理员设置。")
	}

	text, _, err := s.chooseTemplate(ctx, in.Body.Template)
	if err != nil {
		return nil, err
	}
	if in.Body.File != "" || in.Body.Bytes != nil {
		if text, err = s.importFile(ctx, in.Body.File, in.Body.Bytes); err != nil {
			return nil, err
		}
	}

	if text == nil {
		return nil, procedure.Invalidf("definition.template", "请选择模板或文件。")
	}
	if library.Template(text.Template) == nil {
		text.Template = ""
	}

	all, err := s.loadDefinitions(ctx)
	if err != nil {
		return nil, err
	}
	if len(all) >= maxDefinitions {
		return nil, procedure.Conflictf("definition.many", "每个区最多可设置 %d 个自定义事项。", maxDefinitions)
	}

	if in.Body.File == "" && in.Body.Bytes == nil { // a file creates no posts
		if err := s.bindToDistrict(ctx, district, text); err != nil {
			return nil, err
		}
		text.Prefix = s.findFreePrefix(district, text.Prefix)
	}

	text.Street = cmp.Or(findOwnStreet(ctx), text.Street)
	text.DeclareMeanings()
	text = text.WithLettersDeclared()
	d := loadedDefinition{Definition: record.Definition{District: district, Draft: text.Text()}, text: text}
	base := strings.ToLower(district) + "-" + cmp.Or(text.Template, "own")
	d.Kind = procedure.Kind(base)
	for n := 2; slices.ContainsFunc(all, func(o loadedDefinition) bool { return o.Kind == d.Kind }); n++ {
		d.Kind = procedure.Kind(fmt.Sprint(base, "-", n))
	}

	return s.saveDefinition(ctx, d, nil, d.auditEntry("新建事项"))
}

// findFreePrefix returns prefix, with a further letter if a procedure of the district has it already.
func (s *Service) findFreePrefix(district, prefix string) string {
	catalog, free := s.Cases.Catalog(), prefix
	isTaken := func(p procedure.Procedure) bool { return p.Prefix == free && p.IsOfferedIn(district) }
	for letter := 'A'; letter <= 'Z' && slices.ContainsFunc(catalog, isTaken); letter++ {
		free = prefix[:min(len(prefix), 3)] + string(letter)
	}
	return free
}

// normalizeDraft may change text, and returns it completed: it names the steps, declares all meanings, and
// restores what the editor may not change: d's template, and the street of a street's administrator. It refuses a text
// larger than flow.MaxBytes.
func (d loadedDefinition) normalizeDraft(text *flow.Definition) (*flow.Definition, error) {
	if len(text.Text()) > flow.MaxBytes {
		return nil, procedure.Invalidf("definition.large", "事项定义最多 %d KB。", flow.MaxBytes>>10)
	}
	text.NameLines()
	text.Template, text.Street = d.text.Template, cmp.Or(d.street, text.Street)
	text.DeclareMeanings()
	return text.WithLettersDeclared(), nil
}

// saveDraft saves a draft even with flaws, and cancels a pending review. A draft equal to the version in
// force is discarded.
func (s *Service) saveDraft(
	ctx context.Context, in *rest.KindBody[DefinitionDraft],
) (*rest.Reply[DefinitionView], error) {
	d, err := s.loadDefinitionAtRevision(ctx, in.Kind, in.Body.Revision)
	if err != nil {
		return nil, err
	}

	text := in.Body.Definition
	if text == nil {
		if text, err = s.importFile(ctx, in.Body.File, in.Body.Bytes); err != nil {
			return nil, err
		}
	}

	if d.text, err = d.normalizeDraft(text); err != nil {
		return nil, err
	}
	d.Draft = d.text.Text()
	d.Proposer = ""
	d.ProposerName = ""
	if d.inForce != nil && slices.Equal(d.Draft, d.inForce.WithLettersDeclared().Text()) {
		d.Draft, d.Declined = nil, ""
	}

	return s.saveDefinition(ctx, d, nil, record.AuditEntry{})
}

// discardDraft deletes the draft of a definition and cancels a pending request for review.
func (s *Service) discardDraft(ctx context.Context, in *rest.KindBody[Revision]) (*rest.Done, error) {
	d, err := s.loadDefinitionAtRevision(ctx, in.Kind, in.Body.Revision)
	if err != nil {
		return nil, err
	}
	d.Draft = nil
	d.Proposer = ""
	d.ProposerName = ""
	d.Declined = ""
	return &rest.Done{}, s.Definitions.SaveDefinition(ctx, d.Definition, nil, d.auditEntry("放弃事项的草稿"))
}

// exportDefinition returns the requested version as a YAML file; for version 0, the draft or else the version in force.
func (s *Service) exportDefinition(ctx context.Context, in *definitionFileInput) (*rest.Stream, error) {
	d, err := s.loadDefinition(ctx, in.Kind)
	if err != nil {
		return nil, err
	}
	if in.Version > 0 {
		p, err := s.Definitions.Published(ctx, d.Kind, in.Version)
		if p == nil {
			return nil, cmp.Or[error](err, errNoDefinition)
		}
		d.text = p.Source
	}
	file, err := yamlfile.Write(d.text)
	return rest.File(d.text.Name+".yaml", "application/yaml", file), err
}
