package cases

import (
	"context"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// blockDisconnected handles a task t that an external system answers through its service account. If the connection
// to that system is disabled, it adds all of t's answers to blockers.
func (s *Service) blockDisconnected(
	ctx context.Context, p procedure.Procedure, t record.Task, blockers map[procedure.Answer]Blocker,
) error {
	stage, _ := p.Stage(t.Stage)
	if stage.System == "" || t.Holder.Role != procedure.Service {
		return nil
	}
	all, err := s.Definitions.Connections(ctx, p.District)
	if c, _ := record.FindConnection(all, stage.System); c.Disabled {
		for _, o := range t.Options {
			blockers[o.Answer] = Blocker{
				Why: procedure.Conflictf("connection.disabled", "「%s」已停用。本环节须由负责跟进的岗位办理。",
					stage.System),
			}
		}
	}
	return err
}
