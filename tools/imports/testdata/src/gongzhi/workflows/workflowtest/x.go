package workflowtest

import (
	_ "gongzhi/internal/admissions/admission" // want `the core imports no family`
	_ "gongzhi/workflows/admissions"          // want `the core imports no family`
)
