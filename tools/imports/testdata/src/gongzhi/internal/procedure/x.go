package procedure

import (
	_ "gongzhi/calendar"
	_ "gongzhi/internal/admissions/admission" // want `the core imports no family`
	_ "gongzhi/rules"
	_ "gorm.io/gorm" // want `internal/procedure must not import gorm.io/gorm`
)
