package admin

import (
	"context"
	"encoding/json"
	"slices"

	"gongzhi/internal/record"
	"gongzhi/internal/siteinfo"
	"gongzhi/server/rest"
)

// SiteInfo says who runs the site.
type SiteInfo struct {
	siteinfo.SiteInfo
	rest.Revised
}

func (s *Service) getSiteInfo(ctx context.Context, _ *rest.None) (*rest.Reply[SiteInfo], error) {
	info, err := siteinfo.Read(ctx, s.Reader)
	return rest.Answer(SiteInfo{info, rest.RevisionOf(info)}), err
}

// saveSiteInfo stores and audits who runs the site. It requires an administrator of the city, if there is one.
func (s *Service) saveSiteInfo(ctx context.Context, in *rest.Body[SiteInfo]) (*rest.Reply[SiteInfo], error) {
	if err := s.Access.RequireCityAdmin(ctx); err != nil {
		return nil, err
	}
	before, err := siteinfo.Read(ctx, s.Reader)
	if err != nil {
		return nil, err
	}

	after := in.Body.Normalized()
	saved := SiteInfo{after, rest.RevisionOf(after)}
	if err := in.Body.Check(rest.RevisionOf(before), saved.Revised); err != nil {
		return nil, err
	}

	if after == before {
		return rest.Answer(saved), nil
	}
	text, err := json.Marshal(after)
	if err != nil {
		return nil, err
	}

	return rest.Answer(saved), s.People.SaveAuditedSetting(ctx, siteinfo.Setting, string(text), record.AuditEntry{
		Kind:    record.AuditUnit,
		What:    "修改网站信息",
		Area:    record.Everywhere,
		Changes: siteInfoChanges(before, after),
	})
}

func siteInfoChanges(before, after siteinfo.SiteInfo) []record.AuditChange {
	return slices.DeleteFunc([]record.AuditChange{
		{Name: "主办单位", Before: before.Sponsor, After: after.Sponsor},
		{Name: "联系方式", Before: before.Contact, After: after.Contact},
		{Name: "ICP 备案号", Before: before.ICP, After: after.ICP},
		{Name: "公安备案号", Before: before.Police, After: after.Police},
		{Name: "网站标识码", Before: before.SiteCode, After: after.SiteCode},
	}, func(c record.AuditChange) bool { return c.Before == c.After })
}
