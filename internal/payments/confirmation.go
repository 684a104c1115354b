package payments

import "gongzhi/internal/procedure"

// WordConfirmation returns the stage that confirms a correction, worded for one that reports a bank's return or what
// follows from it. Without such a movement the stage is unchanged.
func WordConfirmation(s procedure.Stage, moved *procedure.Transfer) procedure.Stage {
	if moved == nil {
		return s
	}

	s.Title, s.Does = "确认"+moved.Name(), "核对并确认"+moved.Name()
	s.Options = []procedure.Option{
		{
			Answer: procedure.Agree,
			Label:  "确认" + moved.Name(),
			Said:   "予以确认",
			Effect: procedure.Forward,
			After:  moved.Describe(),
		},
		{
			Answer:  procedure.Object,
			Label:   "不予确认",
			Said:    "不予确认",
			Effect:  procedure.Stop,
			Opinion: true,
			After:   "该笔款项的状态不变",
		},
	}
	return s
}
