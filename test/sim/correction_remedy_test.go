package sim

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
)

func TestASubordinateDoesNotConfirmTheHeadsOpinion(t *testing.T) {
	playAudited(t, func(s auditedStreet) {
		s.w.Actor(DistrictCode+"-ZFB", procedure.GovernmentOffice)
		c := s.file(1000)
		s.answer(c, "approval", procedure.Agree, nil).Must()
		s.accept(c, 1000).Must()
		CorrectOpinion(c, AnswererOf(c, "approval"), "approval", "同意，从工作经费列支。").Must()
		require.Equal(t, procedure.GovernmentOffice, OpenTask(c, procedure.ConfirmationStage).Holder.Role)
		ConfirmCorrection(c)
		require.Contains(t, CopyReasons(c)[len(CopyReasons(c))-1], "已更正")
	})
}

func TestALeaveThatCannotBeCorrectedIsEndedByItsFiler(t *testing.T) {
	Story(t, func(w *World) {
		street, day := w.Streets[0].Code, w.Today().AddDays(7)
		kind := w.PublishTemplate("leave").Kind
		AppointOnly(w, street, procedure.StreetHead)
		filer := AppointOnly(w, street, procedure.StreetParty)
		c := MustFile(filer, kind, Object{"sort": "事假", "first": day, "last": day, "reason": "家里有事"})
		AgreeAt(c, "deputy")
		r := Correct(c, filer, Object{"last": day.AddDays(3)})
		RequireWords(t, r.String(), "「提前销假」结束本办件；仍有内容需批准的")
		require.NotContains(t, r.String(), "运行监控")
		c.Act(filer, Object{"action": procedure.ActAmend, "stage": "early"}).Must()
		w.Observe()
		Act(filer, OpenTask(c, "early").ID, Object{"action": procedure.ActAnswer, "answer": "unused"}).Must()
		require.False(t, c.Open())
	})
}
