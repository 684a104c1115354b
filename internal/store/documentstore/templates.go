package documentstore

import (
	"context"
	"fmt"

	"gorm.io/gorm"

	"gongzhi/internal/document"
	"gongzhi/internal/record"
	"gongzhi/internal/store"
	"gongzhi/internal/store/db"
)

type documentTemplateRow struct {
	District string `gorm:"primaryKey"`
	Kind     string `gorm:"primaryKey"`
	Version  int    `gorm:"primaryKey;autoIncrement:false"`
	Name     string
	ByName   string
	At       int64
	Content  []byte
}

func (documentTemplateRow) TableName() string { return "document_templates" }

// DocumentTemplates returns all versions of a district's document templates, without their files, sorted by kind
// and then by version.
func (r *Reader) DocumentTemplates(ctx context.Context, district string) (document.Versions, error) {
	q := r.db.Read(ctx).Omit("content").Where("district = ?", district).Order("kind, version")
	return db.List(q, "the templates of "+district, func(r documentTemplateRow) (document.TemplateVersion, error) {
		return document.TemplateVersion{
			District: r.District,
			Kind:     r.Kind,
			Version:  r.Version,
			Name:     r.Name,
			By:       r.ByName,
			At:       db.Moment(r.At),
		}, nil
	})
}

// DocumentTemplateFile returns the Word file of a version, or nil for the built-in template.
func (r *Reader) DocumentTemplateFile(ctx context.Context, t document.TemplateVersion) ([]byte, error) {
	if t.Builtin() {
		return nil, nil
	}
	var row documentTemplateRow
	err := r.db.Read(ctx).Where("district = ? AND kind = ? AND version = ?", t.District, t.Kind, t.Version).
		Take(&row).Error
	if err != nil {
		return nil, fmt.Errorf("read the template %s of %s: %w", t.Kind, t.District, err)
	}
	return row.Content, nil
}

// AddDocumentTemplate stores a version with its audit entry. It refuses if somebody else has taken the
// version's number.
func (s *Store) AddDocumentTemplate(
	ctx context.Context, t document.TemplateVersion, content []byte, entry record.AuditEntry,
) error {
	row := documentTemplateRow{
		District: t.District,
		Kind:     t.Kind,
		Version:  t.Version,
		Name:     t.Name,
		ByName:   t.By,
		At:       db.Micros(t.At),
		Content:  content,
	}
	return s.db.Transaction(ctx, func(tx *gorm.DB) error {
		made := db.Once(tx).Create(&row)
		moved := db.Conflict("template.moved", "该模板已被他人更换，您的修改未保存。请刷新页面后查看。")
		if err := db.RequireChange(made, "store the template "+t.Kind+" of "+t.District, moved); err != nil {
			return err
		}
		return store.Audit(tx, entry)
	})
}

// JoinDocumentTemplates adds a note to the effects of a reorganisation if the street that joins a district has its own
// document templates: the district's apply from then on. It changes no data.
func JoinDocumentTemplates(o *store.Reorganiser) error {
	var own int64
	err := o.TX.Model(&documentTemplateRow{}).Where("district = ?", o.Unit).Count(&own).Error
	if own > 0 {
		o.AddEffect(
			"以后发起的办件用区里的文书模板，已有的办件不变。街道的模板要全区沿用的，请先下载，划转以后再上传。",
		)
	}
	return err
}
