package admin

import (
	"context"

	"gongzhi/internal/access"
	"gongzhi/internal/procedure"
	"gongzhi/server/rest"
)

// BackupPhrase sets the recovery phrase, with which one machine encrypts its backups.
type BackupPhrase interface {
	// Offer returns a new phrase, and the same again until user has confirmed it.
	Offer(user string) string
	// Confirm puts the phrase that was offered to user into use, and audits that. It refuses any other text.
	Confirm(ctx context.Context, user, typed string) error
}

// RecoveryPhrase is what opens a backup on another machine.
type RecoveryPhrase struct {
	Phrase string `json:"phrase" maxLength:"200" doc:"the recovery phrase of 30 digits; blanks and punctuation are ignored"`
}

func (s *Service) offerPhrase(ctx context.Context, _ *rest.None) (*rest.Reply[RecoveryPhrase], error) {
	if err := s.maySetPhrase(ctx); err != nil {
		return nil, err
	}
	return rest.Answer(RecoveryPhrase{Phrase: s.Phrase.Offer(access.From(ctx).User.ID)}), nil
}

func (s *Service) confirmPhrase(ctx context.Context, in *rest.Body[RecoveryPhrase]) (*rest.Done, error) {
	if err := s.maySetPhrase(ctx); err != nil {
		return nil, err
	}
	return &rest.Done{}, s.Phrase.Confirm(ctx, access.From(ctx).User.ID, in.Body.Phrase)
}

func (s *Service) maySetPhrase(ctx context.Context) error {
	if s.Phrase == nil {
		return procedure.Conflictf("phrase.unused", "本系统不使用恢复口令：演示、培训、集群和运维人员已设置备份口令的，均无需设置。")
	}
	return s.Access.RequireCityAdmin(ctx)
}
