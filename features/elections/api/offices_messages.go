package api

import (
	"context"
	"crypto/sha256"
	"fmt"
	"maps"
	"slices"
	"strings"

	"gongzhi/internal/notify"
	"gongzhi/internal/record"
	"gongzhi/procedure"
)

// ListPostMessages returns a message about each due post for each administrator of its community. The same news has the same source,
// so it is sent once.
func (s *Service) ListPostMessages(ctx context.Context) (list []notify.Message, err error) {
	due, err := s.collectDuePosts(ctx, record.Scope{{Everything: true}}, "")
	if err != nil || len(due) == 0 {
		return nil, err
	}
	units, err := s.Access.Units(ctx)
	if err != nil {
		return nil, err
	}
	for _, code := range slices.Sorted(maps.Keys(units)) {
		area := record.AreaOf(units[code])
		if level := units[code].Level; level == procedure.Street || level == procedure.Community {
			area = units[code].Path
		}
		isElsewhere := func(p DuePost) bool { return !strings.HasPrefix(units[p.Community].Path, area) }
		posts := slices.DeleteFunc(slices.Clone(due), isElsewhere)
		if len(posts) == 0 {
			continue
		}
		admins, err := s.Cases.Incumbents(ctx, procedure.Holder{Unit: code, Role: procedure.Admin}, s.Clock.Today())
		if err != nil {
			return nil, err
		}
		for _, admin := range admins {
			for _, post := range posts {
				list = append(list, notify.Message{
					Source: fmt.Sprintf("post.%.12x", sha256.Sum256([]byte(post.Text))), Kind: notify.Incident, At: s.Clock.Now(),
					To: procedure.Holder{Unit: code, User: admin.User, UserName: admin.Name}, Page: "/admin/users",
					Title: "换届以后要调整岗位", Remark: post.Text + "。请在「管理」的「账号与岗位」里办理",
				})
			}
		}
	}
	return list, nil
}
