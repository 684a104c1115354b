package demo

import _ "gongzhi/internal/admissions/admission"
