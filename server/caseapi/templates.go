package caseapi

import (
	"cmp"
	"context"
	"crypto/sha256"
	"fmt"
	"slices"
	"time"

	"github.com/danielgtaylor/huma/v2"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/document"
	"gongzhi/internal/document/docx"
	"gongzhi/internal/document/fill"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/rest"
)

// Templates stores the versions of districts' document templates.
type Templates interface {
	AddDocumentTemplate(ctx context.Context, t document.TemplateVersion, content []byte, entry record.AuditEntry) error
}

// DocumentTemplates are the templates of one district.
type DocumentTemplates struct {
	District  string             `json:"district"`
	Districts []TemplateDistrict `json:"districts" doc:"all districts that the session administers"`
	Kinds     []DocumentKind     `json:"kinds"`
}

// TemplateDistrict is a district that has templates.
type TemplateDistrict struct {
	Code string `json:"code"`
	Name string `json:"name"`
}

// DocumentKind is a kind of document with a district's templates for it.
type DocumentKind struct {
	Key          string                     `json:"key"`
	Title        string                     `json:"title"`
	Procedures   []string                   `json:"procedures" doc:"the names of the procedures that have the document; empty for any"`
	Placeholders []Placeholder              `json:"placeholders"`
	Versions     []document.TemplateVersion `json:"versions" doc:"the versions of the template, newest first; the first is in force. Empty: the built-in template"`
	RedHead      bool                       `json:"red_head,omitempty" doc:"whether the kind has a built-in red-head layout, which can be downloaded and then uploaded"`
}

// Placeholder is a placeholder of a template. Those inside a list or a group follow it, one level deeper.
type Placeholder struct {
	Name     string `json:"name"`
	Help     string `json:"help"`
	Type     string `json:"type" enum:"text,flag,picture,texts,list,group"`
	Required bool   `json:"required"`
	Depth    int    `json:"depth"`
}

// DocumentSample is a template filled with sample data.
type DocumentSample struct {
	HTML string `json:"html"`
	document.TemplateReview
}

// TemplatePath names a district's template.
type TemplatePath struct {
	DistrictPath
	Kind string `path:"kind" maxLength:"80"`
}

type templatesInput struct {
	District string `query:"district" maxLength:"40" doc:"the code of the district; by default the first"`
}

type templateVersionInput struct {
	TemplatePath
	Version int  `query:"version" minimum:"0" doc:"the version of the template; 0 for the built-in one"`
	RedHead bool `query:"red_head" doc:"whether to take the built-in red-head layout (GB/T 9704) in place of a version"`
}

type templateUploadInput struct {
	TemplatePath
	RawBody huma.MultipartFormFiles[struct {
		File huma.FormFile `form:"file" required:"true" doc:"the Word template"`
	}]
}

// findAdministeredDistricts returns all districts that the caller administers, and the one with code (empty: the
// first), or not found.
func (s *Service) findAdministeredDistricts(
	ctx context.Context, code string,
) (all []TemplateDistrict, found record.Unit, err error) {
	who := access.From(ctx)
	units := who.Units()
	for _, u := range units {
		if u.IsDistrict() && (u.Code == who.District || (who.District == "" && access.InArea(u, who.Area))) {
			all = append(all, TemplateDistrict{u.Code, u.Name})
		}
	}
	slices.SortFunc(all, func(a, b TemplateDistrict) int { return cmp.Compare(a.Code, b.Code) })
	i := slices.IndexFunc(all, func(d TemplateDistrict) bool { return code == "" || d.Code == code })
	if i < 0 {
		return nil, found, procedure.Errorf(procedure.NotFound, "template.no_district",
			"该区不在您的管理范围内。文书模板按区设置，如尚未创建本区，请先在「单位」中新建。")
	}
	return all, units[all[i].Code], nil
}

func (s *Service) listTemplates(ctx context.Context, in *templatesInput) (*rest.Reply[DocumentTemplates], error) {
	districts, district, err := s.findAdministeredDistricts(ctx, in.District)
	if err != nil {
		return nil, err
	}

	versions, err := s.Cases.Templates.DocumentTemplates(ctx, district.Code)
	if err != nil {
		return nil, err
	}

	out := DocumentTemplates{District: district.Code, Districts: districts}
	for _, k := range s.Cases.DocumentKinds {
		own, common, err := k.Placeholders()
		if err != nil {
			return nil, err
		}

		v := DocumentKind{
			Key:          k.Key,
			Title:        k.Title,
			Procedures:   []string{},
			Placeholders: flattenPlaceholders(append(own, common...), 0),
			Versions:     []document.TemplateVersion{},
			RedHead:      k.RedHeadText != "",
		}

		for _, kind := range k.Procedures {
			if p, offered := s.Cases.Procedure(kind); offered {
				v.Procedures = append(v.Procedures, p.Name)
			}
		}

		for _, t := range slices.Backward(versions) {
			if t.Kind == k.Key {
				v.Versions = append(v.Versions, t)
			}
		}

		out.Kinds = append(out.Kinds, v)
	}

	return rest.Answer(out), nil
}

func flattenPlaceholders(fields []*fill.Field, depth int) (all []Placeholder) {
	for _, f := range fields {
		all = append(all, Placeholder{
			Name:     f.Name,
			Help:     f.Help,
			Type:     string(f.Type),
			Required: f.Required,
			Depth:    depth,
		})
		all = append(all, flattenPlaceholders(f.Fields, depth+1)...)
	}
	return all
}

// districtTemplate is a kind of document in a district that the session administers.
type districtTemplate struct {
	district record.Unit
	kind     document.Kind
	versions document.Versions
}

func (s *Service) findDistrictTemplate(ctx context.Context, path TemplatePath) (t districtTemplate, err error) {
	if _, t.district, err = s.findAdministeredDistricts(ctx, path.District); err != nil {
		return t, err
	}
	if t.kind, err = s.Cases.DocumentKind(path.Kind); err != nil {
		return t, err
	}
	t.versions, err = s.Cases.Templates.DocumentTemplates(ctx, t.district.Code)
	return t, err
}

// loadTemplateVersion returns the kind and the Word file of one version of a district's template. Version 0 is the
// built-in template.
func (s *Service) loadTemplateVersion(ctx context.Context, in *templateVersionInput) (document.Kind, []byte, error) {
	t, err := s.findDistrictTemplate(ctx, in.TemplatePath)
	if err != nil {
		return t.kind, nil, err
	}

	i := slices.IndexFunc(t.versions, func(v document.TemplateVersion) bool {
		return v.Kind == in.Kind && v.Version == in.Version
	})

	var content []byte
	switch {
	case in.RedHead && t.kind.RedHeadText != "":
		content, err = t.kind.RedHead()
	case in.RedHead, i < 0 && in.Version > 0:
		err = procedure.Errorf(procedure.NotFound, "template.version", "未找到该版本的模板。")
	case i < 0 || t.versions[i].Builtin():
		content, err = t.kind.Builtin()
	default:
		content, err = s.Cases.Templates.DocumentTemplateFile(ctx, t.versions[i])
	}

	return t.kind, content, err
}

func (s *Service) downloadTemplate(ctx context.Context, in *templateVersionInput) (*rest.Stream, error) {
	kind, content, err := s.loadTemplateVersion(ctx, in)
	return rest.File(kind.Title+"模板.docx", rest.DOCX, content), err
}

// previewTemplate returns a version of a template as an HTML page, filled with sample data.
func (s *Service) previewTemplate(ctx context.Context, in *templateVersionInput) (*rest.Stream, error) {
	kind, content, err := s.loadTemplateVersion(ctx, in)
	if err != nil {
		return nil, err
	}
	template, err := kind.Open(content)
	if err != nil {
		return nil, err
	}
	return streamHTML(s.fillWithSample(kind, template), nil)
}

func (s *Service) fillWithSample(kind document.Kind, template *document.Template) *document.File {
	head := document.Head{Number: "示例-2026-001", Day: s.Clock.Now(), Signer: "丁一"}
	head.SetIssuer(kind.Sample, nil, nil)
	head.Issuer = cmp.Or(head.Issuer, "示例街道")
	mark, _ := template.SerialMark(head.Issuer)
	head.Serial = document.Series{Mark: mark, Year: calendar.DateOf(head.Day).Year}.Format(1)
	file := &document.File{Title: kind.Title + "（示例）", Training: s.Cases.Training}
	file.Add(template, head, kind.Sample)
	return file
}

// templateUpload is an uploaded template that has been accepted, with the name of its file.
type templateUpload struct {
	districtTemplate
	document.Upload
	name string
}

// readTemplateUpload validates an uploaded template and returns it as it would be stored.
func (s *Service) readTemplateUpload(ctx context.Context, in *templateUploadInput) (u templateUpload, err error) {
	if u.districtTemplate, err = s.findDistrictTemplate(ctx, in.TemplatePath); err != nil {
		return u, err
	}
	file, err := rest.NamedUpload(in.RawBody.Data().File, docx.MaxBytes)
	if err != nil {
		return u, err
	}
	u.name = file.Name
	u.Upload, err = u.kind.Accept(file.Content)
	return u, err
}

// checkTemplate validates an uploaded template and returns it filled with sample data. Nothing is stored.
func (s *Service) checkTemplate(ctx context.Context, in *templateUploadInput) (*rest.Reply[DocumentSample], error) {
	u, err := s.readTemplateUpload(ctx, in)
	if err != nil {
		return nil, err
	}
	return rest.Answer(DocumentSample{s.fillWithSample(u.kind, u.Template).HTML(), u.Review()}), nil
}

func (s *Service) uploadTemplate(
	ctx context.Context, in *templateUploadInput,
) (*rest.Reply[document.TemplateVersion], error) {
	u, err := s.readTemplateUpload(ctx, in)
	if err != nil {
		return nil, err
	}
	added, err := s.addVersion(ctx, u.districtTemplate, "更换文书模板", rest.FormFile{Name: u.name, Content: u.Content})
	added.Body.Review = new(u.Review())
	return added, err
}

// resetTemplate puts the built-in template back in force.
func (s *Service) resetTemplate(ctx context.Context, in *TemplatePath) (*rest.Reply[document.TemplateVersion], error) {
	t, err := s.findDistrictTemplate(ctx, *in)
	if err != nil {
		return nil, err
	}
	if t.versions.InForce(t.kind.Key, time.Time{}).Builtin() {
		return nil, procedure.Conflictf("template.builtin", "当前已是内置模板。")
	}
	return s.addVersion(ctx, t, "恢复内置的文书模板", rest.FormFile{})
}

// addVersion stores file as the template's next version and audits it under the title what. An empty file restores the
// built-in template.
func (s *Service) addVersion(
	ctx context.Context, t districtTemplate, what string, file rest.FormFile,
) (*rest.Reply[document.TemplateVersion], error) {
	old := t.versions.InForce(t.kind.Key, time.Time{})
	v := document.TemplateVersion{
		District: t.district.Code,
		Kind:     t.kind.Key,
		Version:  old.Version + 1,
		Name:     file.Name,
		By:       access.From(ctx).User.Name,
		At:       s.Clock.Now(),
	}

	changes := []record.AuditChange{
		{Name: "模板", Before: cmp.Or(old.Name, "内置模板"), After: cmp.Or(v.Name, "内置模板")},
	}

	if !v.Builtin() {
		changes = append(changes, record.AuditChange{
			Name:  "文件摘要",
			After: fmt.Sprintf("%x", sha256.Sum256(file.Content)),
		})
	}

	return rest.Answer(v), s.Templates.AddDocumentTemplate(ctx, v, file.Content, record.AuditEntry{
		Kind:    record.AuditTemplate,
		What:    what,
		Thing:   t.kind.Key,
		Name:    t.kind.Title,
		Area:    t.district.Path,
		Changes: changes,
	})
}
